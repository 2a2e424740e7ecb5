"""Build packs in the background. Without a worker, a pack is built when it is first opened."""

import time

from django_tasks import task

from governance.models import Meeting
from governance.packs import storage
from governance.packs.volumes import list_volumes
from signpost.background.tasks import BACKEND, PACK_QUEUE, is_pending, is_queue_enabled
from signpost.exports.formats import FORMATS

# Long enough for the worker to build a short pack.
WAIT_SECONDS = 8


@task(backend=BACKEND, queue_name=PACK_QUEUE)
def build_pack(*, meeting_id: int, slug: str) -> None:
    if FORMATS["pdf"].is_available():
        storage.build(meeting_id, slug)


def queue_published(meeting: Meeting) -> None:
    for volume in list_volumes(meeting) if is_queue_enabled() else ():
        if volume.published_at:
            build_pack.enqueue(meeting_id=meeting.pk, slug=volume.slug)


def request_build(pack: storage.StoredPack, *, wait: bool) -> None:
    """Have a missing pack built. Only the request that queues it waits, so readers cannot tie up the web server."""
    path = pack.path
    if path.exists() or (is_queue_enabled() and is_pending(build_pack, meeting_id=pack.meeting_id, slug=pack.slug)):
        return
    build_pack.enqueue(meeting_id=pack.meeting_id, slug=pack.slug)
    deadline = time.monotonic() + WAIT_SECONDS
    while wait and is_queue_enabled() and not path.exists() and time.monotonic() < deadline:
        time.sleep(0.2)
