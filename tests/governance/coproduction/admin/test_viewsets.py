"""The screens for stakeholder groups, engagement and feedback."""

from datetime import timedelta

from django.urls import reverse
from django.utils import timezone

from governance.coproduction import selectors
from governance.coproduction.admin.answers import get_tab_url
from governance.models import StakeholderGroup
from tests import accounts
from tests.governance.support import officers


def admin_url(name, *args):
    noun, _, screen = name.rpartition("-")
    return reverse(f"{noun}s_admin:{screen}", args=args)


def test_a_group_name_cannot_be_used_twice(lead):
    response = lead.post(admin_url("group-add"), {"name": "families"})

    assert response.context["form"].has_error("name", "unique")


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


def test_the_lead_officer_keeps_the_record_from_the_admin(lead, edition):
    group = StakeholderGroup.objects.get(name="Health")
    engagement = {"group": group.pk, "method": "meeting", "held_on": timezone.localdate(), "number_reached": 12}
    lead.post(admin_url("engagement-add", edition.pk), engagement)
    source = edition.engagements.get()
    lead.post(admin_url("engagement-edit", source.pk), engagement | {"number_reached": 13})
    assert "13 reached" in officers.words(lead.get(get_tab_url(edition.pk)))

    lead.post(admin_url("engagement-remove", source.pk), {"reason": "Duplicate."})
    assert not selectors.get_record(edition)


def test_an_auditor_reads_the_record_and_changes_nothing(edition, theme):
    auditor = accounts.signed_in("Auditor")

    shown = auditor.get(get_tab_url(edition.pk)).text

    assert "Waiting" in shown
    assert admin_url("theme-change", theme.pk) not in shown
    auditor.post(admin_url("theme-remove", theme.pk), {"reason": "No."})
    assert selectors.get_themes(edition).exists()


def test_a_form_sent_after_the_session_ended_is_handed_back(client, theme):
    response = client.post(admin_url("theme-change", theme.pk), {"response": "A long answer.", "form_ticket": "1:a"})

    assert "A long answer." in response.text
