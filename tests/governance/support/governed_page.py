"""What every test of a road to publishing needs: a governed page in the two situations that matter, and
all that the public sees of it."""

from dataclasses import dataclass

from django.contrib.auth import get_user_model
from django.core.files.base import ContentFile
from django.test import Client
from wagtail.documents.models import Document
from wagtail.models import Revision

from cms.models import StrategyPage
from governance.models import Decision, Edition, Pin
from tests.governance.support.approval_rounds import Boards, boards, body_of, decide, document, draft, page_of, submit

DECIDED = "Every child is heard."
SLIPPED_IN = "Every child is charged a fee."

Seen = dict[str, tuple[int, bytes]]


@dataclass
class Governed:
    """A page whose latest draft no board has adopted, and what the public saw at first."""

    cast: Boards
    edition: Edition
    seen: Seen

    @property
    def page(self) -> StrategyPage:
        return page_of(self.edition)

    @property
    def draft(self) -> Revision:
        return self.page.latest_revision

    def unchanged(self) -> bool:
        """Whether the public still sees the same bytes, none of them slipped in."""
        now = what_the_public_sees(self.edition)
        return now == self.seen and not any(SLIPPED_IN.encode() in content for _, content in now.values())


def on_its_route() -> Governed:
    """Before the first board; nothing of its text is public."""
    cast = boards()
    edition = draft(cast, DECIDED, attachment=document())
    submit(cast, edition)
    return Governed(cast, edition, what_the_public_sees(edition))


def adopted_then_edited() -> Governed:
    """In force, with a later draft that no board has seen."""
    return adopt_and_edit(on_its_route())


def adopt_and_edit(governed: Governed) -> Governed:
    for _ in range(2):
        decide(governed.cast, governed.edition)
    page = governed.page
    page.title, page.body = "A quiet change", body_of(SLIPPED_IN)
    page.save_revision(user=governed.cast.lead.user)
    governed.seen = what_the_public_sees(governed.edition)
    return governed


def what_the_public_sees(edition: Edition) -> Seen:
    """Every address at which the edition, or its page, could be read. (The register says as data what it says here.)"""
    page = page_of(edition)
    addresses = {
        "/strategies/",
        edition.document.get_absolute_url(),
        edition.get_absolute_url(),
        f"/strategies/{page.slug}/",
        "/decisions/",
        *(f"/decisions/{decision.pk}/text/" for decision in Decision.objects.all()),
    }
    return {address: read(address) for address in sorted(addresses)}


def read(address: str) -> tuple[int, bytes]:
    response = Client().get(address)
    return response.status_code, response.content


def superuser() -> Client:
    """A browser in which a superuser has signed in."""
    client = Client()
    client.force_login(get_user_model().objects.create_superuser("root@example.org"))
    assert client.get("/admin/").status_code == 200, "the tests of the admin would prove nothing"
    return client


def editor_form(page: StrategyPage, **more: str) -> dict[str, str]:
    """What the page editor posts, with other words."""
    return {
        "title": page.title,
        "slug": page.slug,
        "summary": "",
        "body-count": "1",
        "body-0-deleted": "",
        "body-0-order": "0",
        "body-0-type": "heading",
        "body-0-id": "",
        "body-0-value": SLIPPED_IN,
        "comments-TOTAL_FORMS": "0",
        "comments-INITIAL_FORMS": "0",
        **more,
    }


def file_address(governed: Governed) -> str:
    """Where the file that was pinned with the text is read."""
    file = Pin.objects.get().files.get()
    return f"{governed.edition.get_absolute_url()}files/{file.sha256}/{file.name}"


def replace(upload: Document) -> None:
    """What an editor does to the file of a document."""
    upload.file.delete(save=False)
    upload.file.save("plan.txt", ContentFile(b"a quite different plan"))
