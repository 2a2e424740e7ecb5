"""Work out where each guide's check stands."""

import hashlib
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date
from html import unescape
from typing import Any

from django.db import models
from django.db.models import QuerySet
from django.utils.html import strip_tags
from wagtail.permissions import page_permission_policy

from localoffer.models import GuideCheck, GuideOwner, GuideOwnership, GuidePage
from signpost.caching.lookups import cache_until_changed


class Stage(models.TextChoices):
    NOT_ASKED = "not_asked", "Not asked yet"
    ASKED = "asked", "Waiting for the owner"
    ANSWERED = "answered", "Answered"
    CHECKED = "checked", "Checked"
    CHANGED = "changed", "Changed since the answer"
    NOT_CHECKED = "not_checked", "Answered, but not checked"


@dataclass(frozen=True, slots=True)
class OwnedGuide:
    """A guide's latest text, with its owner and the answers about it, latest first."""

    ownership: GuideOwnership
    draft: GuidePage
    digest: str
    checks: list[GuideCheck]

    @property
    def owner(self) -> GuideOwner:
        return self.ownership.owner

    @property
    def own_answer(self) -> GuideCheck | None:
        """This owner's latest answer, if it is about the present wording and they have not been asked since."""
        answer = self._last_own_answer
        if answer is None or answer.digest != self.digest or self.ownership.is_asked:
            return None
        return answer

    @property
    def stage(self) -> Stage:
        answer = self._last_own_answer
        if self.ownership.is_asked:
            return Stage.ASKED
        if answer is None:
            return Stage.NOT_ASKED
        if answer.settled_on is None:
            return Stage.ANSWERED
        if answer.digest != self.digest:
            return Stage.CHANGED
        return Stage.CHECKED if answer.is_accepted else Stage.NOT_CHECKED

    @property
    def needs_asking(self) -> bool:
        return self.stage in (Stage.NOT_ASKED, Stage.CHANGED, Stage.NOT_CHECKED)

    @property
    def _last_own_answer(self) -> GuideCheck | None:
        return next((check for check in self.checks if check.owner_id == self.ownership.owner_id), None)


def list_owned_guides(ownerships: QuerySet[GuideOwnership]) -> list[OwnedGuide]:
    rows = ownerships.select_related("owner", "guide__latest_revision").prefetch_related("guide__checks")
    guides = []
    for ownership in rows.order_by("owner__name", "owner", "guide__draft_title"):
        draft = ownership.guide.get_latest_revision_as_object()
        guides.append(OwnedGuide(ownership, draft, digest_wording(draft), list(ownership.guide.checks.all())))
    return guides


def get_editable_guides(user: Any) -> QuerySet[GuidePage]:
    """Return the guides whose drafts the user may read, and so may show to an owner."""
    pages = page_permission_policy.instances_user_has_permission_for(user, "change")
    guides: QuerySet[GuidePage] = GuidePage.objects.in_english().filter(alias_of=None, pk__in=pages.values("pk"))
    return guides.order_by("draft_title")


def get_public_check(guide: GuidePage) -> GuideCheck | None:
    """Return the accepted check of this wording, unless an owner has since said that it needs a change."""
    verdicts = _get_latest_verdicts().get(guide.pk)
    latest = verdicts.get(digest_wording(guide)) if verdicts else None
    return latest if latest and latest.is_correct else None


@cache_until_changed
def _get_latest_verdicts() -> dict[int, dict[str, GuideCheck]]:
    """Return, by guide and wording, the latest answer that was accepted or asked for a change."""
    checks = GuideCheck.objects.exclude(is_correct=True, is_accepted=False).defer("note", "local_answers")
    verdicts: dict[int, dict[str, GuideCheck]] = {}
    for check in checks.order_by("pk"):
        verdicts.setdefault(check.guide_id, {})[check.digest] = check
    return verdicts


def get_due_ownerships(today: date) -> QuerySet[GuideOwnership]:
    """Return the live guides that are due for review and have had no answer since."""
    due = GuideOwnership.objects.filter(is_asked=False, guide__live=True, guide__review_by__lte=today)
    answered = GuideCheck.objects.filter(
        models.Q(settled_on=None) | models.Q(answered_on__gte=models.F("guide__review_by"))
    )
    return due.exclude(guide__in=answered.values("guide"))


def digest_wording(guide: GuidePage) -> str:
    """Hash what a family reads. Markup, spacing and block IDs are left out, because saving a page rewrites them."""
    values = [guide.title, guide.summary]
    for child in guide.body:
        if child.block_type != "editor_note":
            values.append(child.block.get_prep_value(child.value))
    words = "".join(_iter_text(values)).split()
    return hashlib.sha256("".join(words).encode()).hexdigest()


def _iter_text(value: Any) -> Iterator[str]:
    if isinstance(value, dict):
        # Sorted, because PostgreSQL does not keep the order of keys.
        yield from _iter_text([value[key] for key in sorted(value) if key != "id"])
    elif isinstance(value, list):
        for item in value:
            yield from _iter_text(item)
    elif value:
        yield unescape(strip_tags(str(value)))
