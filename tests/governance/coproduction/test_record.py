"""Stakeholder groups, engagements, themes and responses."""

from datetime import timedelta

from django.utils import timezone

from governance import bootstrap
from governance.audit import timeline
from governance.coproduction import actions, selectors
from governance.exceptions import ActionError
from governance.models import StakeholderGroup
from tests.errors import raises_code
from tests.governance.support import approval_rounds


def test_set_up_creates_the_six_groups_and_keeps_later_edits(cast):
    families = StakeholderGroup.objects.get(name="Families")
    actions.save_group(group=families, name="Parent carers", by=cast.lead)

    bootstrap.set_up()

    names = ["Children and young people", "Parent carers", "Education", "Health", "Care", "Voluntary sector"]
    assert [group.name for group in StakeholderGroup.objects.all()] == names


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


def test_editing_a_theme_replaces_its_sources_and_is_audited(cast, edition, engage, theme):
    actions.save_theme(
        edition=edition, theme=theme, title="Waits", you_said="Too long.", engagements=[engage("Health")], by=cast.lead
    )

    assert selectors.get_themes(edition).get().raised_by == ["Health"]
    assert "Rowan Lead edited the comment Waits." in [each.sentence for each in timeline.of_coproduction(edition)]


def test_a_theme_cannot_cite_another_drafts_engagement(cast, engage):
    other = approval_rounds.draft(cast, slug="2030")

    with raises_code(ActionError, "engagement_of_other_edition"):
        actions.save_theme(edition=other, title="A", you_said="B", engagements=[engage()], by=cast.lead)
