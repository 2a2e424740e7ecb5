"""Helpers for testing that an unapproved draft cannot be published by any route."""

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
UNAPPROVED = "Every child is charged a fee."

Responses = dict[str, tuple[int, bytes]]


@dataclass
class Governed:
    """A page with an unapproved draft, and the public responses captured at the start."""

    cast: Boards
    edition: Edition
    seen: Responses

    @property
    def page(self) -> StrategyPage:
        return page_of(self.edition)

    @property
    def draft(self) -> Revision:
        return self.page.latest_revision

    def unchanged(self) -> bool:
        """Return whether the public responses are the same and contain no unapproved text."""
        now = public_responses(self.edition)
        return now == self.seen and not any(UNAPPROVED.encode() in content for _, content in now.values())


def awaiting_approval() -> Governed:
    """Return an edition awaiting its first board. None of its text is public."""
    cast = boards()
    edition = draft(cast, DECIDED, attachment=document())
    submit(cast, edition)
    return Governed(cast, edition, public_responses(edition))


def adopted_then_edited() -> Governed:
    """Return an edition in force with a later, unapproved draft."""
    return adopt_and_edit(awaiting_approval())


def adopt_and_edit(governed: Governed) -> Governed:
    for _ in range(2):
        decide(governed.cast, governed.edition)
    page = governed.page
    page.title, page.body = "A quiet change", body_of(UNAPPROVED)
    page.save_revision(user=governed.cast.lead.user)
    governed.seen = public_responses(governed.edition)
    return governed


def public_responses(edition: Edition) -> Responses:
    """Fetch every page that could show the edition. The register's data exports repeat these pages."""
    page = page_of(edition)
    urls = {
        "/strategies/",
        edition.document.get_absolute_url(),
        edition.get_absolute_url(),
        f"/strategies/{page.slug}/",
        "/decisions/",
        *(f"/decisions/{decision.pk}/text/" for decision in Decision.records.all()),
    }
    return {url: read(url) for url in sorted(urls)}


def read(url: str) -> tuple[int, bytes]:
    response = Client().get(url)
    return response.status_code, response.content


def superuser() -> Client:
    """Return a client signed in as a superuser."""
    client = Client()
    client.force_login(get_user_model().objects.create_superuser("root@example.org"))
    assert client.get("/admin/").status_code == 200, "the tests of the admin would prove nothing"
    return client


def editor_form(page: StrategyPage, **more: str) -> dict[str, str]:
    """Return page editor POST data containing the unapproved text."""
    return {
        "title": page.title,
        "slug": page.slug,
        "summary": "",
        "cover-count": 0,
        "body-count": "1",
        "body-0-deleted": "",
        "body-0-order": "0",
        "body-0-type": "heading",
        "body-0-id": "",
        "body-0-value": UNAPPROVED,
        "comments-TOTAL_FORMS": "0",
        "comments-INITIAL_FORMS": "0",
        **more,
    }


def attachment_url(governed: Governed) -> str:
    """Return the URL of the snapshot's attachment."""
    file = Pin.objects.get().files.get()
    return f"{governed.edition.get_absolute_url()}files/{file.sha256}/{file.name}"


def replace(upload: Document) -> None:
    """Replace a document's file, as an editor could."""
    upload.file.delete(save=False)
    upload.file.save("plan.txt", ContentFile(b"a quite different plan"))
