"""The review of an edition in force: by when, since when it is under way, and that it ended without a new edition."""

from datetime import date

from django.utils import timezone

from governance import permissions
from governance.documents import review_dates
from governance.exceptions import raise_if_errors
from governance.ledger import chain
from governance.ledger.actors import Actor
from governance.models import Edition, Person, Post
from governance.signals import record_changed
from governance.states import EditionState
from signpost.errors import ErrorDetail


def set_review(*, edition: Edition, review_by: date, by: Person) -> Edition:
    """By when the edition must be looked at again."""
    with chain.writing():
        edition = Edition.objects.select_for_update().get(pk=edition.pk)
        raise_if_errors(refusals(edition=edition, by=by, review_by=review_by))
        edition.review_by = review_by
        chain.keep(edition, action="edition.review_set", by=by)
        record_changed.send(sender=Edition, pk=edition.pk)
        return edition


def begin_review(*, edition: Edition, by: Person) -> Edition:
    """The lead officer begins to look at the edition again. It stays in force meanwhile."""
    with chain.writing():
        edition = Edition.objects.select_for_update().get(pk=edition.pk)
        raise_if_errors(refusals_to_begin(edition=edition, by=by))
        return _begin(edition, by=by)


def end_review(*, edition: Edition, review_by: date, reason: str, by: Person) -> Edition:
    """It was looked at again and stays as it is, until the next review."""
    with chain.writing():
        edition = Edition.objects.select_for_update().get(pk=edition.pk)
        raise_if_errors(refusals_to_end(edition=edition, by=by, review_by=review_by, reason=reason))
        edition.under_review_since, edition.review_by = None, review_by
        chain.keep(edition, action="edition.reviewed", by=by, why=reason)
        record_changed.send(sender=Edition, pk=edition.pk)
        return edition


def refusals_to_end(
    *, edition: Edition, by: Person, review_by: date | None = None, reason: str | None = None
) -> list[str]:
    """Why its review goes on. One that finds something to change ends with the next edition."""
    found = refusals(edition=edition, by=by, review_by=review_by)
    if edition.under_review_since is None:
        found.append(ErrorDetail("This edition is not under review.", code="not_under_review"))
    if reason is not None and not reason.strip():
        found.append(
            ErrorDetail("Enter the findings of the review and why no change is needed.", code="reason_required")
        )
    return found


def begin_due_reviews(*, by: Actor) -> list[Edition]:
    """Every edition in force whose review should have begun by today."""
    with chain.writing():
        waiting = [
            each.edition for each in review_dates.register() if each.is_due and not each.edition.under_review_since
        ]
        return [_begin(edition, by=by) for edition in waiting]


def refusals(*, edition: Edition, by: Person, review_by: date | None = None) -> list[str]:
    """Why `by` may not say when the edition is reviewed."""
    found = permissions.lacks(by, post=Post.LEAD_OFFICER, body=edition.document.overseen_by, on=timezone.localdate())
    if edition.state not in (EditionState.ADOPTED, EditionState.IN_FORCE):
        found.append(
            ErrorDetail(
                f"Only an edition in force can be reviewed. The status of {edition} is "
                f"“{edition.get_state_display()}”.",
                code="edition_not_in_force",
            )
        )
    if review_by is not None and review_by < timezone.localdate():
        found.append(ErrorDetail("The review date must be today or in the future.", code="date_in_past"))
    return found


def refusals_to_begin(*, edition: Edition, by: Person) -> list[str]:
    """Why `by` may not begin the review."""
    found = refusals(edition=edition, by=by)
    if edition.under_review_since:
        found.append(
            ErrorDetail(
                f"This edition has been under review since {edition.under_review_since:%-d %B %Y}.",
                code="already_under_review",
            )
        )
    return found


def _begin(edition: Edition, *, by: Actor) -> Edition:
    edition.under_review_since = timezone.localdate()
    chain.keep(edition, action="edition.under_review", by=by)
    record_changed.send(sender=Edition, pk=edition.pk)
    return edition
