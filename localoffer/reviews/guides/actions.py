"""Give guides an owner, ask the owner, and record and settle the answers."""

from collections.abc import Iterable, Mapping
from datetime import date
from typing import Any

from django.db import transaction
from django.db.models import Q

from localoffer.exceptions import ActionError
from localoffer.models import GuideCheck, GuideOwner, GuideOwnership, GuidePage, ReviewSettings
from localoffer.reviews.actions.answer import close_if_answered
from localoffer.reviews.actions.request import open_owner_request, send
from localoffer.reviews.guides import questions
from localoffer.reviews.guides.selectors import OwnedGuide, digest_wording, list_owned_guides
from signpost import settable_clock
from signpost.mail import send_notification


@transaction.atomic
def save_owner(*, owner: GuideOwner, guides: Iterable[GuidePage], released: Iterable[GuidePage] = ()) -> None:
    """Give `owner` the guides, taking them from anyone else, and take `released` away. No email is sent."""
    owner.save()
    owner.ownerships.filter(guide__in=released).delete()
    for guide in guides:
        GuideOwnership.objects.filter(guide=guide).exclude(owner=owner).delete()
        GuideOwnership.objects.get_or_create(guide=guide, owner=owner)
    delete_former_owners()
    for each in GuideOwner.objects.all():
        _close_answered(each)


def delete_former_owners() -> int:
    """Delete those who own no guide, with their links, and return the count. Their answers keep only the post."""
    _, deleted = GuideOwner.objects.filter(ownerships=None).delete()
    return deleted.get(GuideOwner._meta.label, 0)


def ask_owners(*, owners: Iterable[GuideOwner]) -> int:
    """Send each owner one email about their unchecked guides, or all if none is. Return how many are on their way."""
    today = settable_clock.today()
    sent = 0
    for owner in owners:
        guides = list_owned_guides(owner.ownerships.all())
        unchecked = [guide for guide in guides if guide.needs_asking or guide.ownership.is_asked]
        request = open_owner_request(owner, [guide.ownership for guide in unchecked or guides], today=today)
        sent += send(request, today=today)
    return sent


@transaction.atomic
def record_answer(*, guide: OwnedGuide, is_correct: bool, note: str, local_answers: Mapping[str, str]) -> None:
    """Record an answer about the wording in `guide`. The same answer sent twice counts once."""
    ownership = GuideOwnership.objects.select_for_update().filter(pk=guide.ownership.pk).first()
    if ownership is None:
        return
    answer = {"digest": guide.digest, "is_correct": is_correct, "note": note, "local_answers": dict(local_answers)}
    last = ownership.guide.checks.first()
    is_repeat = GuideCheck.objects.waiting().filter(pk=last and last.pk, owner=guide.owner, **answer).exists()
    if not is_repeat:
        ownership.guide.checks.create(
            owner=guide.owner, post=guide.owner.post, answered_on=settable_clock.today(), **answer
        )
    ownership.is_asked = False
    ownership.save(update_fields=["is_asked"])
    _close_answered(guide.owner)


def _close_answered(owner: GuideOwner) -> None:
    for request in owner.review_requests.open():
        close_if_answered(request)


def describe_why_unacceptable(check: GuideCheck) -> str:
    """Return why the answer cannot count as a check, or "" if it can."""
    guide = check.guide
    if not check.is_correct:
        return "The owner says that it needs a change."
    if guide.checks.filter(pk__gt=check.pk, digest=check.digest, is_correct=False).exists():
        return "The owner has since said that it needs a change."
    versions = [guide.get_latest_revision_as_object()]
    if guide.live:
        versions.append(guide)
    if check.digest not in map(digest_wording, versions):
        return "The wording has changed since the owner read it, so this is not a check of the guide as it is now."
    return ""


@transaction.atomic
def settle_answer(
    *,
    check: GuideCheck,
    by: Any,
    accept: bool,
    review_by: date | None = None,
    local_answers: Mapping[str, str] | None = None,
    reply: str = "",
) -> None:
    """Accept the answer as a check, or only close it. Add `local_answers` to the guide, and email any `reply`."""
    locked = GuideCheck.objects.select_for_update().get(pk=check.pk)
    if locked.settled_on:
        raise ActionError("Someone has already dealt with this answer.", code="already_settled")
    if accept and (reason := describe_why_unacceptable(locked)):
        raise ActionError(reason, code="not_acceptable")
    locked.is_accepted = accept
    locked.settled_on = settable_clock.today()
    locked.settled_by = by.pk
    locked.save()
    if accept and review_by:
        _set_review_date(locked, review_by)
    if local_answers:
        _add_local_answers(locked, local_answers, by)
    if reply and locked.owner:
        _send_reply(locked.owner, locked.guide, reply)


def _add_local_answers(check: GuideCheck, local_answers: Mapping[str, str], by: Any) -> None:
    """The check also covers answers that are in the owner's own words, if they read the draft that gets them."""
    has_read_draft = check.digest == _digest_draft(check.guide_id)
    questions.save_answers(check.guide, local_answers, by=by)
    are_own_words = local_answers.items() <= check.local_answers.items()
    if check.is_accepted and has_read_draft and are_own_words:
        check.digest = _digest_draft(check.guide_id)
        check.save(update_fields=["digest"])


def _digest_draft(guide_id: int) -> str:
    return digest_wording(GuidePage.objects.get(pk=guide_id).get_latest_revision_as_object())


def _set_review_date(check: GuideCheck, review_by: date) -> None:
    """Amend the guide in place, because a new revision would not be the one that is scheduled or awaiting approval."""
    guide = check.guide
    if not guide.live or digest_wording(guide) == check.digest:
        GuidePage.objects.filter(pk=guide.pk).update(review_by=review_by)
    is_current = Q(pk=guide.latest_revision_id) | Q(approved_go_live_at__isnull=False)
    for revision in guide.revisions.filter(is_current | Q(pk=guide.live_revision_id)):
        if digest_wording(revision.as_object()) == check.digest:
            revision.content["review_by"] = review_by.isoformat()
            revision.save(update_fields=["content"])


def _send_reply(owner: GuideOwner, guide: GuidePage, reply: str) -> None:
    campaign = ReviewSettings.load()
    send_notification(
        owner.email,
        f"Your answer about “{guide.draft_title}”",
        f"Hello {owner.name},\n\n{reply}\n\nThank you,\n{campaign.signed}\n",
        reply_to=[campaign.reply_to] if campaign.reply_to else None,
    )
