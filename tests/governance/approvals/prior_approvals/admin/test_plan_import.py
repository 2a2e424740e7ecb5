"""Creating a plan from a tracker, as a draft or as already approved."""

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from governance.models import Document, Edition, PlanAction, PlanYear, PriorApproval
from governance.plan.actions import content
from tests.governance.support.officers import confirm_import
from tests.governance.support.prior_approvals import build_word_file, get_details

URL = reverse("governance_admin:import-plan")
TRACKER = "Priority,Action,Due date,RAG\n1. Early help,Open a hub,01/02/2027,Green\n"


def upload(lead, cast, *, tracker=TRACKER, **changes):
    values = {
        "tracker": SimpleUploadedFile("tracker.csv", tracker.encode()),
        "title": "SEND action plan",
        "period_starts": "2026-09-01",
        "period_ends": "2027-08-31",
        "overseen_by": cast.board.pk,
    }
    return lead.post(URL, values | changes, follow=True)


def import_approved(lead, cast, **changes):
    details = {name: get_details()[name] for name in ("approved_by", "approved_on")}
    file = SimpleUploadedFile("plan.docx", build_word_file())
    return confirm_import(lead, upload(lead, cast, is_approved="yes", file=file, **details, **changes))


def get_url(name):
    return reverse("governance_admin:act", args=["priorapproval", PriorApproval.objects.last().pk, name])


def test_a_plan_that_is_not_approved_becomes_a_draft(cast, lead, client):
    assert URL in lead.get(reverse("plan_admin:index")).text
    preview = upload(lead, cast, is_approved="no")
    assert "Open a hub" in preview.text
    assert not Document.objects.exists()

    confirm_import(lead, preview)

    year = PlanAction.objects.get().priority.year
    assert (year.is_annual, year.edition.state) == (True, "drafting")
    assert not PriorApproval.objects.exists()
    assert client.get(year.get_absolute_url()).status_code == 404


@pytest.mark.parametrize("ends_on", ["2027-08-31", "2029-03-31"])
def test_an_approved_plan_is_public_once_the_clerk_accepts_it(cast, lead, clerk, client, ends_on):
    import_approved(lead, cast, period_ends=ends_on)
    year = PlanYear.objects.get()
    priority_url = f"{year.get_absolute_url()}1/"
    assert "when the clerk accepts it" in lead.get(reverse("governance_admin:edition", args=[year.edition_id])).text
    clerk.post(get_url("return"), {"reason": "Full Council approved it."})
    details = get_details(period_starts=year.starts_on, period_ends=year.ends_on, approved_by="Full Council")
    lead.post(get_url("correct"), details | {"title": "SEND action plan", "reason": "Wrong body."})
    lead.post(get_url("accept"), {"is_checked": "on"})
    assert client.get(priority_url).status_code == 404

    clerk.post(get_url("accept"), {"is_checked": "on"})

    assert "Open a hub" in client.get(priority_url).text
    edition = Edition.objects.get()
    assert (edition.state, edition.plan_year, edition.prior_approvals.count()) == ("in_force", year, 2)
    assert not PriorApproval.objects.last().is_correction


def test_the_clerk_looks_again_if_an_action_changes(cast, lead, clerk):
    import_approved(lead, cast)
    seen = clerk.get(get_url("accept")).context["form"]["seen"].value()
    content.edit_item(item=PlanAction.objects.get(), changes={"title": "Close a hub"}, by=cast.lead)

    response = clerk.post(get_url("accept"), {"is_checked": "on", "seen": seen})

    assert response.context["form"].has_error("__all__", "edit_conflict")


def test_withdrawing_leaves_an_ordinary_draft(cast, lead):
    import_approved(lead, cast)

    lead.post(get_url("withdraw"), {"reason": "Not approved after all."})

    assert not PlanYear.objects.get().edition.prior_approvals.exists()


@pytest.mark.parametrize(
    ("changes", "field"),
    [
        ({}, "is_approved"),
        ({"is_approved": "yes"}, "file"),
        ({"is_approved": "no", "approved_by": "Cabinet"}, "is_approved"),
        ({"is_approved": "no", "period_ends": "2020-01-01"}, "period_ends"),
    ],
)
def test_the_upload_form_refuses(cast, lead, changes, field):
    assert upload(lead, cast, **changes).context["form"].has_error(field)


def test_a_column_that_is_not_matched_is_asked_about(cast, lead):
    tracker = "Priority,Action,Due date,Publish?\n1. Early help,Open a hub,01/02/2027,No\n"

    assert "preview" not in upload(lead, cast, tracker=tracker, is_approved="no").context
