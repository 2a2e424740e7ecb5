"""Reviewing updates, and reporting while signed in."""

from datetime import timedelta

from django.urls import reverse
from django.utils import timezone

from governance.audit import integrity
from governance.core.redaction.actions import withhold
from governance.documents import draft_diff
from governance.models import ProgressUpdate, SubmittedUpdate
from governance.plan import selectors as plans
from governance.plan.actions import amendments, progress
from governance.plan.rounds.actions import review, rounds, updates
from governance.privacy import subject_access
from governance.privacy.actions import erase
from tests.governance.support import officers


def answer(**data):
    return {"status": "red", "text": "No employers.", "dated": timezone.localdate()} | data


def publish_all(lead, plan):
    shown = SubmittedUpdate.objects.filter(state="waiting").values_list("pk", flat=True)
    return lead.post(reverse("rounds_admin:review", args=[plan.year.pk]), {"all": "", "shown": list(shown)})


def published(action):
    return [(each.text, each.round) for each in plans.action_progress(action).updates]


def test_an_update_that_changed_after_the_lead_read_it_is_not_published(lead, plan, send):
    send()
    read = SubmittedUpdate.objects.get().pk
    send(text="Unread words.")

    skipped = lead.post(reverse("rounds_admin:review", args=[plan.year.pk]), {"selected": read}, follow=True)
    edited = lead.post(reverse("rounds_admin:edit-update", args=[read]), answer(version=read))

    assert "Skipped 1 update" in skipped.text
    assert all(text in edited.text for text in ("Unread words.", "No employers."))
    assert not ProgressUpdate.objects.exists()


def test_the_lead_is_warned_that_green_on_an_overdue_action_will_show_as_amber(lead, plan, send, time_machine):
    queue = reverse("rounds_admin:review", args=[plan.year.pk])
    send(status="green")
    assert "The public will see" not in lead.get(queue).text

    time_machine.move_to(plan.therapy.due_on + timedelta(days=2))
    lead.force_login(plan.year.edition.document.overseen_by.appointments.get(post="lead_officer").person.user)

    assert "The public will see “Amber: at risk”" in lead.get(queue).text


def test_a_correction_replaces_the_published_update_once_it_is_reviewed(lead, plan, send):
    send()
    lead.post(reverse("rounds_admin:edit-update", args=[SubmittedUpdate.objects.get().pk]), answer(text="Reworded."))
    send(text="One post is vacant.")
    assert published(plan.therapy) == [("Reworded.", plan.round)]

    publish_all(lead, plan)

    assert published(plan.therapy) == [("One post is vacant.", plan.round)]


def test_a_returned_update_goes_back_with_its_text(client, lead, plan, send, sent_emails):
    send(private_note="Funding is in doubt.")
    url = reverse("rounds_admin:return-update", args=[SubmittedUpdate.objects.get().pk])

    [email] = sent_emails(lambda: lead.post(url, {"reason": "Which posts?"}))

    assert plan.action_url in email.body
    assert "Funding" not in email.body
    assert all(text in client.get(plan.action_url).text for text in ("Which posts?", "Two posts are vacant."))


def test_a_signed_in_owner_of_a_new_plan_is_reviewed(lead, plan):
    owner = officers.signed_in(plan.owner, role="Action owner")
    url = reverse("plan_admin:update", args=[plan.action.pk])

    sent = owner.post(url, answer(completed_milestones=plan.milestone.pk), follow=True)
    assert "Update waiting for review" in sent.text
    assert (published(plan.action), plan.action.milestones.get().completed_on) == ([], None)
    assert "Review progress updates" in lead.get(reverse("wagtailadmin_home")).text
    publish_all(lead, plan)

    assert published(plan.action) == [("No employers.", plan.round)]
    assert plan.action.milestones.get().completed_on


def test_review_can_be_switched_without_changing_what_was_approved(lead, plan):
    for data, state in (({}, "published"), ({"review_updates": "on"}, "waiting")):
        lead.post(reverse("rounds_admin:setting", args=[plan.year.pk]), data)

        assert updates.submit_update(year=plan.year, subject=plan.action, **answer(), by=plan.owner).state == state
        assert draft_diff.compare(plan.year.edition).is_same


def test_a_form_for_a_round_that_has_closed_can_be_sent_again_outside_it(cast, lead, plan):
    rounds.close_round(round=plan.round, by=cast.lead)
    url = reverse("plan_admin:update", args=[plan.action.pk])

    form = lead.post(url, answer(round_id=plan.round.pk)).context["form"]
    lead.post(url, {field.name: field.value() for field in form if field.value()})

    assert form.has_error("__all__", "round_closed")
    assert published(plan.action) == [("No employers.", None)]


def test_imported_progress_is_held_once(cast, lead, plan):
    for _ in range(2):
        updates.hold_for_review(action=plan.action, status="green", text="", by=cast.lead)
    assert SubmittedUpdate.objects.get().state == "waiting"

    publish_all(lead, plan)

    assert published(plan.action) == [(updates.IMPORTED_STATUS, None)]


def test_an_action_reassigned_or_withdrawn_during_typing_keeps_the_text(cast, lead, plan):
    owner = officers.signed_in(plan.owner, role="Action owner")
    url = reverse("rounds_admin:answer", args=[plan.round.pk, f"action-{plan.action.pk}"])
    progress.assign_owner(action=plan.action, owner=plan.nurse, by=cast.lead)
    reassigned = owner.post(url, answer())
    amendments.withdraw_action(action=plan.action, reason="Unfunded.", by=cast.lead)

    for refused in (reassigned, lead.post(url, answer())):
        assert (refused.status_code, "No employers." in refused.text) == (422, True)
    assert not SubmittedUpdate.objects.exists()


def test_erasing_an_edited_update_erases_the_versions_that_it_replaced(cast, plan, send, monitoring, protection):
    def publish(text, round=plan.round):
        values = {"year": plan.year, "subject": plan.therapy, "status": "red", "by": cast.lead}
        return updates.submit_update(text=text, round=round, **values).published_as

    publish("An earlier report.", round=None)
    send(text="Zoe Quill has no therapist.")
    review.return_update(update=SubmittedUpdate.objects.last(), reason="Who is Zoe Quill?", by=cast.lead)
    send(text="Zoe Quill, aged 6, is waiting.")
    publish("A pupil, Zoe Quill, waits.")
    edited = publish("Zoe Quill is still waiting.")
    publish("One pupil is waiting.")
    withhold(subject=edited, ground="personal", by=monitoring)

    request = erase.request_erasure(subject=edited, basis="person", reason="Asked.", by=protection)
    erase.approve_erasure(request=request, by=monitoring)

    assert subject_access.search_by_name("Quill") == []
    remaining = SubmittedUpdate.objects.exclude(text="[erased]")
    assert [each.text for each in remaining] == ["An earlier report.", "One pupil is waiting."]
    assert integrity.verify().problems == ()
