"""A chair's query that a decision was recorded wrongly, and the clerk's reply if it needs no correction."""

from collections.abc import Mapping

from django.utils import timezone

from governance.core.ledger import chain
from governance.core.permissions import validate_clerk
from governance.decisions import emails, sign_off
from governance.decisions.actions import ask_chair, confirm
from governance.exceptions import raise_if_errors
from governance.models import ConfirmationLink, Decision, DecisionQuery, Person
from signpost.errors import ErrorDetail


def query_decisions(*, texts: Mapping[Decision, str], by: Person, link: ConfirmationLink | None = None) -> None:
    """Record what is wrong with each of one meeting's decisions, and send its clerks one email."""
    with chain.write_transaction():
        if link:
            link = ConfirmationLink.objects.get(pk=link.pk)
        queried = []
        for shown, text in texts.items():
            decision = Decision.records.get(pk=shown.pk)
            raise_if_errors(confirm.validate_chair_response(decision=decision, by=by, link=link) + _validate_text(text))
            is_repeat = decision.queries.filter(raised_by=by, text=text, replied_at=None).exists()
            if not is_repeat:
                query = DecisionQuery(decision=decision, text=text, raised_by=by, raised_at=timezone.now())
                chain.save_with_entry(query, action="query.raised", by=by)
                queried.append(decision)
        if queried:
            emails.notify_queried(queried, by)


def reply_to_queries(*, decision: Decision, reply: str, by: Person) -> Decision:
    """Answer the decision's open queries without re-recording it, and ask again for its confirmation."""
    with chain.write_transaction():
        raise_if_errors(validate_reply(decision=decision, by=by) + _validate_text(reply))
        queries = list(sign_off.get_open_queries().filter(decision=decision))
        for query in queries:
            query.reply = reply
            query.replied_at = timezone.now()
            chain.save_with_entry(query, action="query.answered", by=by)
        for person in {query.raised_by for query in queries}:
            ask_chair.ask_again(decision=decision, person=person, news=emails.REPLIED, by=by)
        return decision


def validate_reply(*, decision: Decision, by: Person) -> list[str]:
    if decision.is_settled or not sign_off.get_open_queries().filter(decision=decision).exists():
        return [ErrorDetail("This decision has no query to answer.", code="no_open_query")]
    return validate_clerk(body=decision.body, by=by)


def _validate_text(text: str) -> list[str]:
    if not text.strip():
        return [ErrorDetail("Enter your message.", code="text_required")]
    if len(text) > DecisionQuery.MAX_LENGTH:
        return [ErrorDetail(f"Use {DecisionQuery.MAX_LENGTH:,} characters or fewer.", code="text_too_long")]
    return []
