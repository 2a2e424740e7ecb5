"""The shared list, add and edit screens: permissions, the ledger, and redaction in searches and exports."""

from io import BytesIO

import pytest
from django.urls import reverse
from django.utils import timezone
from openpyxl import load_workbook

from governance.approvals.actions import default_route
from governance.approvals.workshops import actions as workshop_actions
from governance.coproduction import actions
from governance.core.redaction.actions import withhold
from governance.models import LedgerEntry, Post, StakeholderGroup, Withholding
from tests import accounts
from tests.factories import governance as making
from tests.governance.support import approval_rounds, officers

pytestmark = pytest.mark.django_db

GROUPS, WORKSHOPS = "/admin/coproduction/groups/", "/admin/workshops/"


@pytest.fixture(scope="module")
def module_data(two_boards):
    return two_boards


def download(client, url, file_format):
    """Return the text of the cells in a list's export."""
    content = client.get(url, {"export": file_format}).getvalue()
    if file_format == "csv":
        return content.decode()
    return " ".join(str(cell) for row in load_workbook(BytesIO(content)).active.values for cell in row)


def find(client, url, query):
    return list(client.get(url, {"q": query}).context["object_list"])


def test_a_row_is_saved_through_its_action_and_can_be_found_and_exported(lead):
    lead.post(reverse("groups_admin:add"), {"name": "=Young carers", "is_active": "on"})

    group = StakeholderGroup.objects.get(name="=Young carers")
    assert LedgerEntry.objects.latest("seq").action == "stakeholdergroup.created"
    assert find(lead, GROUPS, "young car") == [group]
    assert "'=Young carers,Yes" in download(lead, GROUPS, "csv")


def test_a_second_officer_is_warned_before_replacing_an_edit(cast, lead):
    group = actions.save_group(name="Carers", by=cast.lead)
    url = reverse("groups_admin:edit", args=[group.pk])
    seen = lead.get(url).context["form"]["seen"].value()
    actions.save_group(group=group, name="Young carers", by=cast.clerk)

    form = lead.post(url, {"name": "Parent carers", "seen": seen}).context["form"]

    assert form.has_error("name", "edit_conflict")


def test_the_list_offers_only_what_the_action_would_allow(cast, lead):
    group = actions.save_group(name="Carers", by=cast.lead)
    auditor = accounts.signed_in("Auditor")

    for url in (reverse("groups_admin:add"), reverse("groups_admin:edit", args=[group.pk])):
        assert url in lead.get(GROUPS).text
        assert url not in auditor.get(GROUPS).text
    assert "Carers" in auditor.get(GROUPS).text
    assert accounts.signed_in("Moderator").get(GROUPS, {"export": "csv"}).status_code == 302


def test_redacted_text_cannot_be_found_or_exported_by_other_officers(cast, lead):
    edition = approval_rounds.draft(cast)
    route = default_route.create_default_route(partnership_board=cast.board, health_board=cast.wellbeing, by=cast.clerk)
    workshop = workshop_actions.plan_workshop(
        edition=edition, route=route, held_on=timezone.localdate(), venue="Larkspur House", by=cast.lead
    )
    monitoring = making.council_officer(Post.MONITORING_OFFICER)
    for row in (workshop, edition):
        withhold(subject=row, ground=Withholding.Ground.PERSONAL, note="It names a family.", by=monitoring)
    outsider = accounts.signed_in("Governance officer")

    for text in ("Larkspur", edition.title):
        assert find(lead, WORKSHOPS, text) == [workshop]
        assert find(outsider, WORKSHOPS, text) == []
        for file_format in ("csv", "xlsx"):
            assert text in download(lead, WORKSHOPS, file_format)
            assert text not in download(outsider, WORKSHOPS, file_format)


def test_a_refused_post_draws_no_form(cast):
    group = actions.save_group(name="Carers", by=cast.lead)
    url = reverse("groups_admin:edit", args=[group.pk])
    assert 'name="name"' in officers.signed_in(cast.lead).get(url).text

    refused = officers.signed_in(cast.chair).post(url, {"name": "Parents"})

    assert refused.status_code == 422
    assert 'name="name"' not in refused.text
