"""Test data in which every public text column holds a unique marker."""

from datetime import timedelta

from django.utils import timezone
from django.utils.text import slugify

from governance.core.files import actions as file_actions
from governance.core.ledger import chain
from governance.meetings.actions import papers
from governance.models import (
    AgendaItem,
    Condition,
    Interest,
    MeetingAction,
    Membership,
    Minutes,
    PlannedDecision,
    Seat,
)
from governance.models.hiding.columns import PUBLIC_TEXT_COLUMNS, SLUG_COLUMN
from tests.factories import governance as making
from tests.factories.governance import BY

SECRET = "Sam Jones in"


def secret(kind: str, column: str) -> str:
    """Return the marker for a column, slugified for a slug."""
    words = f"{SECRET} {kind} {column}"
    return slugify(words) if column == SLUG_COLUMN else words


def save_with_markers(row, *, action="planted", leave=()):
    """Put a marker in each of the row's public text columns and save it with a ledger entry."""
    kind = row._meta.model_name
    for column in PUBLIC_TEXT_COLUMNS[kind]:
        if column not in leave:
            setattr(row, column, secret(kind, column))
    return chain.save_with_entry(row, action=f"{kind}.{action}", by=BY)


def create_marked_rows(send) -> list:
    """Create and return rows of many models, with a marker in each public text column."""
    adopted = making.draft(send, secret("pin", "html"), slug="2027")
    page = adopted.page.specific
    page.title = secret("pin", "title")
    page.save_revision(user=send.lead.user)
    making.submit(adopted, making.route(send), send)
    submission = making.pending_submission(adopted)
    item = making.item(send, submission)
    meeting = item.meeting
    making.attend(item, send.clerk, *send.members)
    decision = making.settle(
        send,
        making.record(
            send,
            item,
            outcome="approved",
            **{name: secret("decision", name) for name in ("wording", "reasons", "alternatives")},
        ),
    )
    rows = [decision, decision.pin, adopted.passages.get(), adopted.document, adopted]
    for row in rows[2:]:
        row.refresh_from_db()
        save_with_markers(row)
    item.refresh_from_db()
    rows += [save_with_markers(item)]
    meeting.refresh_from_db()
    rows += [save_with_markers(meeting)]
    seat = making.member(send.body, Seat.COUNCILLOR, "Ann Lee-Smith")
    seat.public_form = Membership.PublicForm.NAME
    chain.save_with_entry(seat, action="membership.named", by=BY)
    rows += [
        save_with_markers(Interest(agenda_item=item, membership=seat)),
        save_with_markers(Condition(decision=decision, number=1)),
        save_with_markers(MeetingAction(body=send.body, agenda_item=item)),
        save_with_markers(Minutes(meeting=meeting, written_at=timezone.now())),
        save_with_markers(
            PlannedDecision(
                body=send.body, decide_from=timezone.localdate() + timedelta(days=40), noticed_at=timezone.now()
            )
        ),
    ]
    return rows


def create_upcoming_paper(send) -> list:
    """Create an upcoming meeting, and return its published paper and the paper's file."""
    item = making.item(send, held=False)
    meeting = item.meeting
    meeting.starts_at = timezone.now() + timedelta(days=30)
    chain.save_with_entry(meeting, action="meeting.moved", by=BY)
    kept = file_actions.store_file(name=f"{secret('keptfile', 'name')}.txt", data=b"Sam Jones in bytes", by=send.clerk)
    paper = papers.attach_paper(
        agenda_item=AgendaItem.objects.get(pk=item.pk), file=kept, title=secret("paper", "title"), by=send.clerk
    )
    papers.publish_papers(meeting=meeting, by=send.clerk)
    return [paper, kept]
