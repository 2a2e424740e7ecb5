"""The form that a provider opens from a review email."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from uuid import UUID

from django.http import QueryDict

from localoffer.models import Service
from localoffer.reviews.actions.answer import Answer, Reply

MAX_COMMENT_LENGTH = 2000
# The role is published without moderation, so it is a fixed choice and not free text.
ROLES = (
    "Manager",
    "Owner",
    "Leader or organiser",
    "Head teacher",
    "SENCO",
    "Childminder",
    "Administrator",
    "Volunteer",
    "Member of staff",
)


@dataclass(frozen=True, slots=True)
class ListingReply:
    """The input for one listing, with any error."""

    service: Service
    answer: str
    words: str
    access: bool
    words_problem: str = ""


class AnswerForm:
    """Replies about `services`. `data` is None for an unbound form.

    `known` is the provider's previous role, which is offered as a choice. The confirm-all button submits the IDs of
    the listings on the page, because more may have been added since.
    """

    def __init__(self, services: Sequence[Service], data: QueryDict | None = None, *, known: str = "") -> None:
        sent = data if data is not None else QueryDict()
        self.everything = sent.get("everything", "").split()
        known = next((role for role in ROLES if role.casefold() == known.casefold()), known)
        self.roles = tuple(dict.fromkeys(filter(None, (known, *ROLES))))
        chosen = sent.get("role", known)
        self.role = chosen if chosen in self.roles else ""
        self.fields = tuple(self._field(service, sent) for service in services)
        self.problem = "" if data is None else self._problem()

    @property
    def is_valid(self) -> bool:
        return not (self.problem or any(field.words_problem for field in self.fields))

    @property
    def replies(self) -> Mapping[UUID, Reply]:
        """Replies by listing ID. Confirm-all covers accessibility only where its box is ticked."""
        if self.everything:
            shown = [field for field in self.fields if field.service.pk.hex in self.everything]
            return {field.service.pk: Reply(Answer.RIGHT, access_is_right=field.access) for field in shown}
        return {
            field.service.pk: Reply(Answer(field.answer), field.words, field.access)
            for field in self.fields
            if field.answer
        }

    @property
    def free_text(self) -> str:
        """The text typed about all the listings, valid or not."""
        return "\n".join(field.words for field in self.fields if field.words)

    @property
    def said_right(self) -> list[Service]:
        right = {key for key, field in self.replies.items() if field.answer == Answer.RIGHT}
        return [field.service for field in self.fields if field.service.pk in right]

    def _problem(self) -> str:
        reports_change = any(field.words or field.answer not in ("", Answer.RIGHT) for field in self.fields)
        if self.everything and reports_change:
            return (
                "You also told us that something has changed. Use the last button to send your changes, or clear them."
            )
        if not self.replies:
            return "Choose an answer, or select “Still correct”."
        return ""

    def _field(self, service: Service, sent: QueryDict) -> ListingReply:
        key = service.pk.hex
        answer = sent.get(f"answer-{key}", "")
        answer = answer if answer in Answer.values else ""
        comment = sent.get(f"words-{key}", "").strip()
        error = ""
        if answer == Answer.CHANGED and not comment:
            error = f"Say what has changed about {service.name}."
        elif len(comment) > MAX_COMMENT_LENGTH:
            error = f"Enter {MAX_COMMENT_LENGTH} characters or fewer. Call us if you need to tell us more."
        return ListingReply(service, answer, comment, f"access-{key}" in sent, words_problem=error)
