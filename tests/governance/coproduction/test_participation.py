"""The groups ticked for a workshop, consultation or circulation are the draft's engagement record."""

from datetime import date, timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from governance.approvals.actions import default_route, submit
from governance.approvals.workshops import actions as workshop_actions
from governance.approvals.workshops.admin import CompleteWorkshopForm
from governance.coproduction import actions, selectors
from governance.coproduction.admin.forms import say_when_public
from governance.coproduction.consultations.actions import circulations, consultations
from governance.exceptions import ActionError
from governance.meetings.exports.formatting import tabulate_engagements
from governance.models import StakeholderGroup
from tests.errors import raises_code
from tests.governance.support import officers
from tests.wording import NOT_COUNTED

HELD_ON = date(2025, 3, 11)
DETAILS = {"held_on": HELD_ON, "organisations": "NHS", "shared_priorities": "Early help"}


def find_groups(*names):
    return list(StakeholderGroup.objects.filter(name__in=names))


def tick(*names):
    return [group.pk for group in find_groups(*names)]


def list_engagements(edition):
    return [(each.group.name, each.method, each.held_on) for each in selectors.get_record(edition).engagements]


@pytest.fixture
def route(cast):
    return default_route.create_default_route(partnership_board=cast.board, health_board=cast.wellbeing, by=cast.clerk)


@pytest.fixture
def complete(cast, edition, route):
    return lambda **changes: workshop_actions.complete_workshop(edition=edition, by=cast.lead, **DETAILS | changes)


def test_the_workshop_form_records_groups_without_inventing_a_number(cast, client, edition, route):
    url = reverse("workshops_admin:complete", args=[edition.pk])

    lead = officers.signed_in(cast.lead)
    lead.post(url, DETAILS | {"groups": tick("Families", "Health")})
    page = lead.get(reverse("governance_admin:edition-people", args=[edition.pk]))

    assert "<dd>Families; Health</dd>" in page.text
    table = tabulate_engagements(selectors.get_record(edition).engagements)
    assert table.rows[0] == ("11 March 2025", "Families", "Workshop", NOT_COUNTED)
    submit.submit_edition(edition=edition, route=route, engagement_reason="No time.", by=cast.lead)
    public = client.get(reverse("you-said-we-did")).text
    assert NOT_COUNTED in public
    assert not selectors.get_record(edition).number_reached


def test_a_workshop_publishes_nothing_while_the_document_has_no_public_page(cast, client, edition, route, complete):
    complete(groups=find_groups("Families"))
    lead = officers.signed_in(cast.lead)

    assert "No public page yet" in lead.get(reverse("governance_admin:edition-people", args=[edition.pk])).text
    assert edition.title not in client.get(reverse("you-said-we-did")).text
    assert "as soon as you save" not in say_when_public(edition)

    submit.submit_edition(edition=edition, route=route, engagement_reason="No time.", by=cast.lead)

    assert edition.title in client.get(reverse("you-said-we-did")).text
    assert "as soon as you save" in say_when_public(edition)


def test_the_record_follows_a_corrected_or_cancelled_workshop(cast, edition, complete, engage):
    survey = engage("Health")
    complete(groups=find_groups("Families", "Health"))
    complete(groups=find_groups("Families", "Care"))
    day = HELD_ON + timedelta(days=1)

    workshop = complete(held_on=day)
    assert list_engagements(edition)[:-1] == [("Families", "workshop", day), ("Care", "workshop", day)]

    workshop_actions.cancel_workshop(workshop=workshop, reason="Wrong draft.", by=cast.lead)
    assert selectors.get_record(edition).engagements == [survey]


def test_a_workshop_that_was_already_logged_is_counted_once(edition, complete, engage):
    engage("Families", method="workshop", held_on=HELD_ON)

    complete(groups=find_groups("Families", "Health"))

    record = selectors.get_record(edition)
    assert (len(record.engagements), record.activity_count, record.total_display) == (2, 1, "at least 40")


def test_groups_added_after_submission_correct_the_list_of_those_not_engaged(cast, edition, route, complete):
    complete()
    submission = submit.submit_edition(edition=edition, route=route, engagement_reason="No time.", by=cast.lead)
    actions.save_group(group=find_groups("Families")[0], name="Parent carers", by=cast.lead)

    complete(groups=StakeholderGroup.objects.exclude(name="Care"))
    assert ": Care. This list was corrected" in selectors.get_gap(submission).summary

    complete(groups=StakeholderGroup.objects.all())
    assert selectors.get_gap(submission) is None
    assert selectors.get_record(edition).gap is None
    assert edition.engagement_gaps.get().group_names == list(actions.DEFAULT_GROUPS)


def test_engaging_a_group_after_submission_leaves_it_on_the_list(cast, edition, engage, monkeypatch):
    actions.explain_gap(edition=edition, reason="No time.", by=cast.lead)
    later = timezone.now() + timedelta(days=2)
    monkeypatch.setattr(timezone, "now", lambda: later)

    engage("Families")

    assert "Families" in selectors.get_record(edition).gap.names_not_engaged


def test_a_group_that_is_no_longer_in_use_stays_ticked(cast, complete):
    workshop = complete(groups=find_groups("Care"))
    actions.save_group(group=find_groups("Care")[0], name="Care", is_active=False, by=cast.lead)

    boxes = CompleteWorkshopForm(about=workshop)["groups"]

    assert [box.choice_label for box in boxes if box.data["selected"]] == ["Care"]


def test_a_workshops_engagement_takes_a_number_but_not_another_date(cast, complete, engage):
    row = complete(groups=find_groups("Families")).engagements.get()

    officers.signed_in(cast.lead).post(reverse("engagements_admin:edit", args=[row.pk]), {"number_reached": 9})

    assert complete().engagements.get().number_reached == 9
    with raises_code(ActionError, "engagement_linked"):
        engage(engagement=row, method="workshop")


def test_only_the_lead_officer_records_groups(cast, complete):
    with raises_code(ActionError, "not_lead_officer"):
        actions.record_groups(event=complete(), groups=find_groups("Care"), by=cast.clerk)


def test_publishing_results_records_groups_on_the_closing_date(cast, edition, monkeypatch):
    today = timezone.localdate()
    consultation = consultations.create_consultation(
        edition=edition, title="Our plan", introduction="Tell us.", opens_on=today, closes_on=today, by=cast.lead
    )
    later = timezone.now() + timedelta(days=2)
    monkeypatch.setattr(timezone, "now", lambda: later)
    url = reverse("consultations_admin:results", args=[consultation.pk])

    officers.signed_in(cast.lead).post(url, {"results": "More clubs.", "groups": tick("Families")})

    assert list_engagements(edition) == [("Families", "survey", today)]


def test_ending_a_circulation_records_groups_that_can_be_corrected(cast, edition):
    today = timezone.localdate()
    circulation = circulations.circulate_draft(
        edition=edition, introduction="Tell us.", closes_on=today + timedelta(days=7), reviewers=[], by=cast.lead
    )
    lead = officers.signed_in(cast.lead)

    lead.post(reverse("circulations_admin:end", args=[circulation.pk]), {"reason": "Done.", "groups": tick("Care")})
    assert list_engagements(edition) == [("Care", "written", today)]

    lead.post(reverse("circulations_admin:groups", args=[circulation.pk]), {"groups": tick("Health")})
    assert list_engagements(edition) == [("Health", "written", today)]
