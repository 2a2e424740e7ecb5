"""A task that release 7 or 8 left in the queue still runs. When a task moves, migrate its stored path."""

from importlib import import_module
from types import SimpleNamespace

import pytest
from django.apps import apps
from django.db import connection
from django.utils import timezone
from django_tasks_db.models import DBTaskResult

from cms.operations.jobs import queue
from governance.meetings.packs import storage

pytestmark = pytest.mark.usefixtures("db", "queued")

EMAIL = {"subject": "Papers", "body": "Text", "to": ["member@example.org"], "content_subtype": "plain"}
# The releases' other tasks, each with its queue and arguments. Their records have since been deleted.
TASKS = {
    "cms.integrations.file_search.store_file_text": ("imports", {"pk": 0}),
    "cms.integrations.kept_files.actions.store_text": ("imports", {"pk": 0}),
    "cms.integrations.personal_data.actions.rebuild_search_index": ("imports", {}),  # release 7
    "cms.integrations.personal_data.writing.rebuild_search_index": ("imports", {}),  # release 8
    "cms.site_import.tasks.continue_import": ("imports", {"site_import_id": 0, "status": "reading", "user_id": None}),
    "localoffer.imports.tasks.load_import": ("imports", {"plan_id": 0}),
    "localoffer.imports.tasks.refresh_import": ("imports", {"plan_id": 0}),
    "localoffer.imports.tasks.apply_import": ("imports", {"plan_id": 0}),
    "localoffer.imports.tasks.undo_import": ("imports", {"plan_id": 0}),
    "localoffer.webhooks.tasks.deliver_webhook": ("webhooks", {"webhook_id": 0}),
    "signpost.background.mail.send_email": ("email", EMAIL),
}


@pytest.mark.parametrize("path", TASKS)
def test_a_queued_task_runs(path):
    assert _upgrade_and_run(path, *TASKS[path]) is None


@pytest.mark.parametrize(
    "path",
    ["governance.packs.tasks.build_pack", "governance.meetings.packs.tasks.build_pack"],
    ids=["release 7", "release 8"],
)
def test_a_queued_pack_is_built(monkeypatch, path):
    built = []
    monkeypatch.setattr(storage, "build", lambda *arguments: built.append(arguments))

    _upgrade_and_run(path, "packs", {"meeting_id": 4, "slug": "pack"})

    assert built == [(4, "pack")]


def _upgrade_and_run(path, queue_name, arguments):
    """Return the task's error, if any."""
    DBTaskResult.objects.create(
        task_path=path,
        args_kwargs={"args": [], "kwargs": arguments},
        queue_name=queue_name,
        backend_name="background",
        run_after=timezone.now(),
    )
    for migration in ("0031_moved_tasks", "0035_moved_website_import"):
        import_module(f"cms.migrations.{migration}").rename_tasks(apps, SimpleNamespace(connection=connection))
    return queue.run(queue.claim_next(queue_name, "worker"))
