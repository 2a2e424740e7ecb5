"""Compare two snapshots, and choose the one to compare with.

A body is shown the changes since its own last decision and since the stage before, not since the last draft.
"""

import re
from dataclasses import dataclass

from django.db.models import Q

from governance.documents import approval_status, snapshot_format
from governance.models import Basis, Body, Decision, Pin, PlanYear, Submission, Workshop
from governance.models.decisions.decision import DecisionQuerySet
from governance.models.hiding.reader import is_field_withheld
from governance.states import Outcome
from signpost.comparison.blocks import Table
from signpost.comparison.changes import Comparison, Paragraph, Section
from signpost.comparison.engine import compare_html
from signpost.comparison.reader import read_html

_LINK_TAG = re.compile(r"</?a\b[^>]*>")


@dataclass(frozen=True, slots=True)
class Difference:
    """The diff between two snapshots. `since` is the decision on the first, if any."""

    before: Pin
    after: Pin
    since: Decision | None
    paragraphs: tuple[Paragraph, ...]
    # Whether the paragraphs are left out because the readers may not see the first snapshot.
    is_private: bool = False

    @property
    def changed(self) -> list[Paragraph]:
        return Comparison(self.paragraphs).changed

    @property
    def sections(self) -> list[Section]:
        return Comparison(self.paragraphs).sections

    @property
    def is_withheld(self) -> bool:
        """Whether a version is redacted, which leaves nothing to compare."""
        return not self.paragraphs

    @property
    def is_none(self) -> bool:
        return not self.changed and snapshot_format.is_same_snapshot(self.before, self.after)

    @property
    def sentence(self) -> str:
        """A one-sentence summary of the diff."""
        if self.is_private:
            return "The earlier text is not public, so any changes cannot be shown here."
        if self.is_none:
            return "Nothing changed."
        if self.is_withheld:
            return "The changes cannot be shown, because a version has been withheld."
        if not self.changed:
            return "The wording is the same, but a file or the layout changed."
        return Comparison(self.paragraphs).sentence


def between(before: Pin, after: Pin, *, since: Decision | None = None) -> Difference:
    """Return the diff between two snapshots."""
    if is_field_withheld(before, "html") or is_field_withheld(after, "html"):
        return Difference(before, after, since, ())
    comparison = compare_html(before.html, after.html, titles=(before.title, after.title))
    return Difference(before, after, since, comparison.paragraphs)


def since_own_decision(body: Body, pin: Pin) -> Difference | None:
    """Return the diff since the body's last settled decision on this edition, or None if there is none."""
    return since_last(Decision.records.confirmed_or_imported().filter(body=body), pin)


def since_last(decisions: DecisionQuerySet, pin: Pin) -> Difference | None:
    """Return the diff since the last of `decisions` on this edition, or None if there is none.

    A deferral expresses no view on the text, so it is used only if there is no other decision. For a revised plan,
    decisions on its earlier approved editions count too.
    """
    original = PlanYear.objects.filter(edition=pin.edition_id).values("original")
    earlier = PlanYear.objects.filter(
        Q(pk__in=original) | Q(original__in=original),
        edition__lt=pin.edition_id,
        edition__state__in=approval_status.BEGUN,
    )
    on_text = Q(pin__edition=pin.edition_id) | Q(pin__edition__in=earlier.values("edition"))
    made = (
        decisions.exclude_voided().filter(on_text).select_related("pin").order_by("-pin__edition_id", "-pin_id", "-pk")
    )
    views = [decision for decision in made if decision.outcome != Outcome.DEFERRED]
    last = next(iter(views or made), None)
    return between(last.pin, pin, since=last) if last and last.pin else None


def exclude_sign_offs(decisions: DecisionQuerySet) -> DecisionQuerySet:
    """Exclude the changes accepted between meetings, which the body itself has not seen."""
    return decisions.exclude(submission=None, agenda_item=None)


def since_stage_before(decisions: DecisionQuerySet, submission: Submission, pin: Pin) -> Difference | None:
    """Return the diff since the text that the previous body had at its meeting, or None if no stage came before.

    The first body's diff is from the workshop, and has no `since`. The earlier text may be private.
    """
    decision = _find_previous_decision(decisions, submission, pin)
    if decision and (seen := (decision.submission or decision).pin):
        return between(seen, pin, since=decision)
    workshop = Workshop.objects.filter(edition=pin.edition_id, state=Workshop.State.COMPLETED, pin__lt=pin.pk).last()
    return between(workshop.pin, pin) if workshop and workshop.pin else None


def _find_previous_decision(decisions: DecisionQuerySet, submission: Submission, pin: Pin) -> Decision | None:
    """Return the previous body's last decision on the text, preferring its own to one taken on its behalf."""
    on_text = decisions.filter(pin__edition=pin.edition_id, pin__lte=pin.pk).exclude(submission__gte=submission.pk)
    previous = on_text.filter(submission__stage__lt=submission.stage).order_by("submission_id").last()
    if previous is None:
        return None
    current = exclude_sign_offs(on_text.filter(body=previous.body_id)).latest_versions().exclude_voided()
    current = current.select_related("body", "submission__pin")
    made = list(current.exclude(kind=Decision.Kind.RESCISSION).order_by("-pin_id", "-pk"))
    by_members = [
        decision for decision in made if decision.original.basis not in (Basis.CHAIRS_ACTION, Basis.DELEGATED)
    ]
    return next(iter(by_members or made), None)


def extract_paragraphs(html: str) -> list[str]:
    """Return the text of each paragraph, list item and table row, without its links' URLs."""
    paragraphs: list[str] = []
    for item in read_html(_LINK_TAG.sub("", html)):
        if isinstance(item, Table):
            paragraphs.extend(filter(None, map(str, item.rows)))
        else:
            paragraphs.append(item.text)
    return paragraphs
