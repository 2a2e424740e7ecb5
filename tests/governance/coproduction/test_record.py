"""Stakeholder groups, engagements, themes and responses."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from governance import bootstrap
from governance.audit import timeline
from governance.coproduction import actions, selectors
from governance.exceptions import ActionError
from governance.models import StakeholderGroup
from tests.errors import raises_code
from tests.governance.support import approval_rounds, officers


def admin_url(name, *args):
    noun, _, screen = name.rpartition("-")
    return reverse(f"{noun}s_admin:{screen}" if noun else f"coproduction_admin:{name}", args=args)


def test_set_up_creates_the_six_groups_and_keeps_later_edits(cast):
    families = StakeholderGroup.objects.get(name="Families")
    actions.save_group(group=families, name="Parent carers", by=cast.lead)

    bootstrap.set_up()

    names = ["Children and young people", "Parent carers", "Education", "Health", "Care", "Voluntary sector"]
    assert [group.name for group in StakeholderGroup.objects.all()] == names


def test_a_group_name_cannot_be_used_twice(lead):
    response = lead.post(admin_url("group-add"), {"name": "families"})

    assert response.context["form"].has_error("name", "unique")


def test_removed_engagements_and_unused_groups_change_who_is_still_to_be_engaged(cast, edition, engage):
    engage("Families")
    actions.remove_engagement(engagement=engage("Health"), reason="Wrong draft.", by=cast.lead)
    actions.save_group(group=StakeholderGroup.objects.get(name="Care"), name="Care", is_active=False, by=cast.lead)

    names = [group.name for group in selectors.groups_not_engaged(edition)]

    assert names == ["Children and young people", "Education", "Health", "Voluntary sector"]
    assert selectors.get_record(edition).number_reached == 40


def test_a_record_as_at_a_date_leaves_out_later_engagements(edition, engage):
    yesterday = timezone.localdate() - timedelta(days=1)
    earlier = engage(held_on=yesterday)
    engage()

    assert selectors.get_record(edition, as_at=yesterday).engagements == [earlier]


def test_only_the_lead_officer_changes_the_record(cast, engage, theme):
    for change in (
        lambda: engage(by=cast.clerk),
        lambda: actions.save_theme(edition=theme.edition, title="A", you_said="B", by=cast.clerk),
        lambda: actions.respond_to_theme(theme=theme, response_type="will", response="Soon.", by=cast.clerk),
        lambda: actions.remove_theme(theme=theme, reason="No.", by=cast.clerk),
        lambda: actions.remove_engagement(engagement=theme.sources.get().engagement, reason="No.", by=cast.clerk),
    ):
        with raises_code(ActionError, "not_lead_officer"):
            change()


def test_a_bad_engagement_is_shown_again_with_its_errors(lead, edition):
    data = {
        "group": StakeholderGroup.objects.first().pk,
        "method": "survey",
        "held_on": timezone.localdate() + timedelta(days=1),
        "number_reached": 0,
        "summary": "Held in the library.",
    }

    response = lead.post(admin_url("engagement-add", edition.pk), data)

    assert response.context["form"].has_error("held_on", "future_date")
    assert response.context["form"].has_error("number_reached", "min_value")
    assert "Held in the library." in response.text
    assert not edition.engagements.exists()


def test_editing_a_theme_replaces_its_sources_and_is_audited(cast, edition, engage, theme):
    actions.save_theme(
        edition=edition, theme=theme, title="Waits", you_said="Too long.", engagements=[engage("Health")], by=cast.lead
    )

    assert selectors.get_themes(edition).get().raised_by == ["Health"]
    assert "Rowan Lead edited the feedback theme Waits." in [
        each.sentence for each in timeline.of_coproduction(edition)
    ]


def test_a_theme_cannot_cite_another_drafts_engagement(cast, engage):
    other = approval_rounds.draft(cast, slug="2030")

    with raises_code(ActionError, "engagement_of_other_edition"):
        actions.save_theme(edition=other, title="A", you_said="B", engagements=[engage()], by=cast.lead)


def test_we_did_must_link_to_a_section_or_action(lead, theme):
    response = lead.post(admin_url("theme-respond", theme.pk), {"response_type": "did", "response": "Changed it."})

    assert response.context["form"].has_error("section", "link_required")
    assert '<option value="What we will do">' in response.text


@pytest.mark.slow
def test_the_lead_officer_keeps_the_record_from_the_admin(lead, edition):
    group = StakeholderGroup.objects.get(name="Health")
    engagement = {"group": group.pk, "method": "meeting", "held_on": timezone.localdate(), "number_reached": 12}
    lead.post(admin_url("engagement-add", edition.pk), engagement)
    source = edition.engagements.get()
    lead.post(admin_url("engagement-edit", source.pk), engagement | {"number_reached": 13})
    lead.post(admin_url("theme-add", edition.pk), {"title": "Waits", "you_said": "Long.", "engagements": source.pk})
    theme = edition.feedback_themes.get()
    assert [row.unanswered_count for row in lead.get(admin_url("index")).context["object_list"]] == [1]

    answer = {"response_type": "did", "response": "Added a target.", "section": "What we will do"}
    shown = officers.words(lead.post(admin_url("theme-respond", theme.pk), answer, follow=True))
    assert "13 reached" in shown
    assert "You said Long. Raised by Health We did Added a target. Section What we will do" in shown

    lead.post(admin_url("theme-remove", theme.pk), {"reason": "Duplicate."})
    lead.post(admin_url("engagement-remove", source.pk), {"reason": "Duplicate."})
    assert not selectors.get_record(edition)


@pytest.mark.slow
def test_an_auditor_reads_the_record_and_changes_nothing(edition, theme):
    auditor = officers.of_role("Auditor")

    shown = auditor.get(admin_url("record", edition.pk)).text

    assert "Waiting" in shown
    assert admin_url("theme-edit", theme.pk) not in shown
    auditor.post(admin_url("theme-remove", theme.pk), {"reason": "No."})
    assert selectors.get_themes(edition).exists()


def test_a_form_sent_after_the_session_ended_is_handed_back(client, theme):
    response = client.post(admin_url("theme-respond", theme.pk), {"response": "A long answer."})

    assert "A long answer." in response.text
