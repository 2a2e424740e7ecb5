"""The offer to rename a series when a version with a new title comes into force, and the redirect that follows."""

import pytest

from governance.audit import integrity
from governance.core.redaction.actions import withhold
from governance.documents.actions import editions
from governance.documents.renaming import remove_years
from governance.exceptions import ActionError
from governance.models import Post, Withholding
from tests.errors import raises_code
from tests.factories import governance as making
from tests.governance.support import approval_rounds, todo
from tests.governance.support.action_forms import action_url, submit_action
from tests.governance.support.edition_page import page

pytestmark = pytest.mark.django_db

OFFER = "Rename the series to match its new title"
NEW_NAME = {"title": "Belonging in Coventry", "slug": "belonging-in-coventry"}


@pytest.fixture(scope="module")
def module_data(module_db):
    cast = approval_rounds.boards()
    approval_rounds.adopt(cast, approval_rounds.draft(cast))
    return {"cast": cast}


@pytest.fixture
def edition(cast):
    return approval_rounds.adopt(cast, approval_rounds.draft_titled(cast, "Belonging in Coventry 2030 to 2033"))


def is_offered(cast):
    return OFFER in [task.title for task in todo.get_tasks(cast.lead)]


@pytest.mark.parametrize(
    ("title", "name"),
    [("SEND Strategy (2027/28)", "SEND Strategy"), ("Belonging", "Belonging"), ("2030 vision", "2030 vision")],
)
def test_the_suggested_name_has_no_years(title, name):
    assert remove_years(title) == name


def test_the_offer_waits_until_the_new_title_is_in_force(cast):
    draft = approval_rounds.draft_titled(cast, "Belonging")
    assert not is_offered(cast)

    approval_rounds.adopt(cast, draft)
    assert is_offered(cast)


@pytest.mark.parametrize("title", ["Strategy 2030", "SEND strategy 2030"])
def test_new_years_or_the_series_own_name_bring_no_offer(cast, title):
    approval_rounds.adopt(cast, approval_rounds.draft_titled(cast, title))

    assert not is_offered(cast)


def test_renaming_redirects_every_old_address(client, cast, lead, edition):
    form = lead.get(action_url("edition", edition, "rename-series")).context["form"]
    assert {name: form[name].value() for name in NEW_NAME} == NEW_NAME

    submit_action(lead, "edition", edition, "rename-series", **NEW_NAME)

    for rest in ("", "2026/", "2030/download.docx", "2030/compare/?from=1"):
        response = client.get(f"/strategies/send-strategy/{rest}")
        assert (response.status_code, response.url) == (301, f"/strategies/belonging-in-coventry/{rest}")
    assert client.get("/strategies/belonging-in-coventry/").status_code == 200
    assert client.get("/strategies/belonging-in-coventry/1999/").status_code == 404
    results = client.get("/local-offer/search.json", {"q": "belonging in coventry"}).json()["results"]
    assert results[0]["url"] == "/strategies/belonging-in-coventry/"
    assert not is_offered(cast)
    assert integrity.verify().problems == ()


def test_keeping_the_name_ends_the_offer(cast, lead, edition):
    submit_action(lead, "edition", edition, "keep-name")

    edition.document.refresh_from_db()
    assert (edition.document.title, edition.document.slug) == ("SEND Strategy", "send-strategy")
    assert not is_offered(cast)
    assert OFFER not in lead.get(page(edition)).text


def test_only_its_own_document_can_take_an_old_address(client, cast, edition):
    other = {"title": "Other", "kind": "strategy", "overseen_by": cast.board, "by": cast.lead}
    editions.create_document(slug="other", **other)
    with raises_code(ActionError, "document_slug_taken"):
        editions.rename_document(edition=edition, title="Other", slug="other", by=cast.lead)
    editions.rename_document(edition=edition, by=cast.lead, **NEW_NAME)
    with raises_code(ActionError, "document_slug_taken"):
        editions.create_document(slug="send-strategy", **other)

    editions.rename_document(edition=edition, title="SEND Strategy", slug="send-strategy", by=cast.lead)

    assert client.get("/strategies/send-strategy/").status_code == 200
    assert client.get("/strategies/belonging-in-coventry/").url == "/strategies/send-strategy/"


def test_only_the_lead_officer_renames_and_only_from_the_version_in_force(cast, edition):
    with pytest.raises(ActionError):
        editions.rename_document(edition=edition, by=cast.clerk, **NEW_NAME)
    with raises_code(ActionError, "not_in_force"):
        editions.rename_document(edition=approval_rounds.draft(cast, slug="2040"), by=cast.lead, **NEW_NAME)


def test_an_old_address_does_not_lead_to_a_redacted_title(client, cast, edition):
    document = editions.rename_document(edition=edition, by=cast.lead, **NEW_NAME)
    officer = making.council_officer(Post.MONITORING_OFFICER)

    withhold(subject=document, part="title", ground=Withholding.Ground.PERSONAL, by=officer)

    assert client.get("/strategies/send-strategy/").status_code == 404
