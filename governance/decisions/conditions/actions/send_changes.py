"""Send the changes that an approval's conditions ask for to whoever signs them off."""

import json
from collections.abc import Sequence

from governance.core.ledger import chain
from governance.decisions.actions import amend
from governance.decisions.conditions import emails, text_changes
from governance.documents import snapshot_format
from governance.documents.actions import implications
from governance.exceptions import raise_if_errors
from governance.models import Decision, Person, Pin
from governance.plan import snapshot as plan_snapshot
from signpost.errors import ErrorDetail


def send_for_sign_off(
    *, decision: Decision, by: Person, implication_reviews: Sequence[implications.Review] = ()
) -> Pin:
    """Snapshot the draft as the version for every open condition of `decision` that needs a change to the text.

    Sending again replaces the version, until a sign-off is recorded.
    """
    with chain.write_transaction():
        raise_if_errors(validate_send(decision=decision, by=by))
        pin = amend.amend_under(decision=decision, by=by)
        conditions = text_changes.list_open(decision)
        for condition in conditions:
            condition.sent_version = pin
            chain.save_with_entry(condition, action="condition.changes_sent", by=by)
        implications.review_implications(edition=pin.edition, implication_reviews=implication_reviews, by=by)
        emails.notify_changes_sent(decision, conditions)
        return pin


def validate_send(*, decision: Decision, by: Person) -> list[str]:
    conditions = text_changes.list_open(decision)
    if not conditions:
        return [
            ErrorDetail("No condition of this decision is waiting for a change to the text.", code="no_changes_due")
        ]
    if any(condition.discharge_id for condition in conditions):
        return [
            ErrorDetail(
                "The clerk has recorded whether the condition is met. The text cannot change while that is awaiting confirmation.",
                code="discharge_pending",
            )
        ]
    if not text_changes.has_unsent_changes(decision):
        return [ErrorDetail("This version has been sent for checking.", code="already_sent")]
    return amend.validate_amendment_under(decision=decision, by=by)


def validate_plan_unchanged(version: Pin | None) -> list[str]:
    """Check that an action plan still matches the version that is to go forward.

    Its public pages read the plan's own rows, so they would otherwise show edits that nobody signed off.
    """
    plan = plan_snapshot.plan_content(version.edition.page_id) if version else None
    if version is None or snapshot_format.matches(version, json.loads(version.content) | {"plan": plan}):
        return []
    return [
        ErrorDetail(
            "The plan’s priorities or actions have been edited since this version. Ask the lead officer to send the "
            "edits for checking, or to undo them.",
            code="plan_edited",
        )
    ]
