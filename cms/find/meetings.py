"""Search meetings, agenda items, papers and minutes, and the actions from meetings and in plans."""

import re
from functools import cached_property
from typing import Any

from django.db.models import Exists, OuterRef, Q, QuerySet
from django.db.models.functions import Coalesce
from django.db.models.lookups import In
from django.urls import reverse
from django.utils import timezone
from django.utils.text import Truncator

from cms.find.base import PRIVATE_LABEL, GovernanceSource, Hit, TableSource
from cms.find.query import Query, Term, strip_markup
from cms.integrations.kept_files import selectors as kept_files
from cms.models import KeptFileText
from governance.core.ledger import visibility
from governance.core.permissions import PERMISSION
from governance.core.redaction import report_files
from governance.core.redaction.permissions import can_open_files
from governance.meetings import papers
from governance.meetings.admin import my_papers
from governance.meetings.minutes import minutes_text
from governance.models import (
    AgendaItem,
    KeptFile,
    Meeting,
    MeetingAction,
    Minutes,
    Paper,
    Person,
    PlanAction,
    PlanYear,
    ProgressUpdate,
)
from governance.models.hiding.reader import Redactor, as_the_public, unredacted
from governance.models.meeting_fields import MINUTED_FIELDS
from governance.plan import selectors as plans
from governance.plan.admin.navigation import detail_url
from governance.rules import exempt_information
from governance.scrutiny.actions import recommendations
from governance.states import HAS_MET, EditionState, ItemState, MeetingState
from governance.ui.record_urls import get_item_url, get_record_url
from signpost.caching.lookups import cache_until_changed

_TITLE_LENGTH = 120
# `Meeting.has_public_agenda` as a filter.
_HAS_PUBLIC_AGENDA = Q(papers_published_at__isnull=False) | Q(state__in=[*HAS_MET, MeetingState.REPORTED])
_LINE_MARKER = re.compile(r"^(?:#+|-) ", re.MULTILINE)


@cache_until_changed
def _get_meeting_names() -> dict[int, str]:
    """Return each meeting's body and date, which cannot be redacted."""
    with unredacted():
        return {meeting.pk: str(meeting) for meeting in Meeting.objects.prefetch_related("body")}


@cache_until_changed
def _is_withheld(file: KeptFile) -> bool:
    """Cached, because checking a report for redacted text opens its file."""
    with as_the_public(Redactor()):
        return report_files.is_withheld(file)


def _match_meetings(term: Term, template: str) -> list[int]:
    return [pk for pk, name in _get_meeting_names().items() if term.pattern.search(template.format(name))]


class _MeetingRecordSource(GovernanceSource):
    def get_url(self, name: str, *args: object) -> str:
        namespace = "governance" if self.is_public else "governance_admin"
        return reverse(f"{namespace}:{name}", args=args)


class MeetingSource(_MeetingRecordSource, TableSource):
    name_template = "{} meeting agenda"
    text_fields = MINUTED_FIELDS

    def get_queryset(self) -> QuerySet[Meeting]:
        return Meeting.objects.select_related("body").order_by("-starts_at", "pk")

    def filter_by_name(self, term: Term) -> Q:
        return Q(pk__in=_match_meetings(term, self.name_template))

    def build_hit(self, row: Meeting) -> Hit:
        return Hit(
            title=str(row),
            url=self.get_url("meeting", row.pk),
            name=self.name_template.format(row),
            texts=self.read_all(row, self.text_fields),
            details=[row.status_label],
        )


class AgendaItemSource(_MeetingRecordSource, TableSource):
    name_fields = ("title", "public_title")
    plain_fields = ("recommendation", "public_summary", "public_title", "presented_by")
    text_fields = (*plain_fields, "exempt_note")

    def get_queryset(self) -> QuerySet[AgendaItem]:
        meetings = Meeting.objects.all()
        if self.is_public:
            meetings = meetings.filter(_HAS_PUBLIC_AGENDA)
        items = AgendaItem.objects.listed().filter(meeting__in=meetings)
        return items.select_related("meeting__body").order_by("-meeting__starts_at", "number", "pk")

    def build_hit(self, row: AgendaItem) -> Hit:
        if self.is_public:
            return self._build_public_hit(row)
        return Hit(
            title=row.display_title,
            url=get_item_url(row),
            name=self.read(row, "title"),
            texts=[*self.read_all(row, self.plain_fields), strip_markup(self.read(row, "exempt_note"))],
            details=[str(row.meeting), PRIVATE_LABEL if exempt_information.is_private(row) else ""],
        )

    def _build_public_hit(self, item: AgendaItem) -> Hit:
        if exempt_information.is_private(item):
            name = self.read(item, "public_title")
            text = self.read(item, "public_summary")
        else:
            name = self.read(item, "title")
            text = "" if item.is_withdrawn else self.read(item, "recommendation")
        url = f"{self.get_url('meeting', item.meeting_id)}#item-{item.number}"
        return Hit(title=exempt_information.title(item), url=url, name=name, texts=[text], details=[str(item.meeting)])


class PaperSource(_MeetingRecordSource, TableSource):
    """A paper is found by its title, and by its text if the user can open it."""

    name_fields = ("title",)
    text_fields = ("pin__html",)

    def get_queryset(self) -> QuerySet[Paper]:
        if self.is_public:
            current = Paper.objects.public().filter(replaced_by__published_at=None)
        else:
            current = Paper.objects.filter(replaced_by=None, is_removed=False)
        listed = current.filter(agenda_item__state=ItemState.LISTED, meeting__in=Meeting.objects.all())
        return listed.select_related("meeting__body", "agenda_item", "pin", "file").order_by(
            "-meeting__starts_at", "pk"
        )

    def filter_by_text(self, term: Term) -> Q:
        texts = KeptFileText.objects.filter(term.build_filter(["text"]))
        return super().filter_by_text(term) | Q(file__sha256__in=texts.values("sha256"))

    def build_hit(self, row: Paper) -> Hit:
        text = self._read_content(row)
        url = get_item_url(row.agenda_item)
        if text:
            url = reverse("governance_admin:paper", args=[row.pk])
        if self.is_public:
            url = self.get_url("paper", row.meeting_id, row.number)
        details = [str(row.meeting), PRIVATE_LABEL if exempt_information.is_private_paper(row) else ""]
        return Hit(title=row.title, url=url, name=self.read(row, "title"), texts=[text], details=details)

    def _read_content(self, paper: Paper) -> str:
        if not (papers.is_public(paper) or can_open_files(paper, self.user)):
            return ""
        if paper.pin:
            return strip_markup(self.read(paper.pin, "html"))
        if paper.file is None or _is_withheld(paper.file):
            return ""
        text = kept_files.get_text(paper.file) or ""
        return self.strip_notices(paper, self.redactor.redact_file_text(paper, text))


class MinutesSource(_MeetingRecordSource, TableSource):
    name_template = "Minutes of {}"
    text_fields = ("text",)

    def get_queryset(self) -> QuerySet[Minutes]:
        later = Minutes.objects.filter(meeting=OuterRef("meeting"), version__gt=OuterRef("version"))
        latest = Minutes.objects.filter(~Exists(later), meeting__in=Meeting.objects.all())
        if self.is_public:
            revealing = visibility.minutes_revealing_private_items().values("id")
            latest = latest.filter(is_unpublished=False).exclude(pk__in=revealing)
        return latest.select_related("meeting__body").order_by("-meeting__starts_at", "pk")

    def filter_by_name(self, term: Term) -> Q:
        return Q(meeting__in=_match_meetings(term, self.name_template))

    def build_hit(self, row: Minutes) -> Hit:
        title = self.name_template.format(row.meeting)
        return Hit(
            title=title,
            url=self.get_url("printed", row.meeting_id, "minutes"),
            name=title,
            texts=_LINE_MARKER.sub("", minutes_text.to_plain_text(self.read(row, "text"))).splitlines(),
            details=[row.get_state_display()],
        )


def _select_updates() -> QuerySet[Any]:
    """Return the published updates, each with the key that all editions of its action share."""
    return ProgressUpdate.objects.filter(is_removed=False).annotate(key=Coalesce("action__original", "action"))


def _describe_responsible(action: PlanAction | MeetingAction) -> str:
    return f"Responsible: {action.owner_title}" if action.owner_title else ""


class _ActionSource(GovernanceSource, TableSource):
    """Only officers find an action by its owner's name, because the public record gives a post instead."""

    @cached_property
    def is_officer(self) -> bool:
        return bool(self.user.has_perm(PERMISSION))

    def filter_by_text(self, term: Term) -> Q:
        condition = super().filter_by_text(term)
        if self.is_officer:
            condition |= Q(owner__in=Person.objects.filter(term.build_filter(["name"])))
        return condition

    def read_owner(self, action: PlanAction | MeetingAction) -> str:
        if self.is_officer and action.owner:
            return self.read(action.owner, "name")
        return ""


class PlanActionSource(_ActionSource):
    """An action is also found by its published updates. Private notes and unreviewed text are in another table."""

    name_fields = ("title",)
    text_fields = ("description", "owner_title", *PlanAction.list_text_details(), "own_reference")

    def find(self, query: Query, limit: int) -> list[Hit]:
        # Working out which plans are in force is slow, and most searches match no action.
        if not plans.actions().filter(*map(self.filter_by_text, query.terms)).exists():
            return []
        return super().find(query, limit)

    def get_queryset(self) -> QuerySet[PlanAction]:
        if self.is_public:
            return plans.actions_in(plans.approved_years())
        states = (EditionState.DRAFTING, EditionState.IN_GOVERNANCE, EditionState.ADOPTED)
        upcoming = PlanYear.objects.filter(edition__state__in=states)
        return plans.actions_in([*plans.plans_in_force(), *upcoming]).select_related("owner")

    def filter_by_text(self, term: Term) -> Q:
        keys = _select_updates().filter(term.build_filter(["text"])).values("key")
        return super().filter_by_text(term) | Q(In(Coalesce("original", "pk"), keys))

    def build_hit(self, row: PlanAction) -> Hit:
        updates = [self.read(update, "text") for update in _select_updates().filter(key=row.key)]
        return Hit(
            title=row.title,
            url=row.get_absolute_url() if self.is_public else detail_url(row),
            name=self.read(row, "title"),
            texts=[*self.read_all(row, self.text_fields), *updates, self.read_owner(row)],
            details=[f"Action {row.reference}", row.priority.year.edition.title, _describe_responsible(row)],
        )


class MeetingActionSource(_ActionSource):
    """Officers search the action log. Members, action owners and responders search their own open actions."""

    name_fields = ("text",)
    text_fields = ("progress", "answer", "owner_title")
    is_public = False

    def is_available(self) -> bool:
        return self.is_officer or bool(my_papers.get_title(self.user))

    def get_queryset(self) -> QuerySet[MeetingAction]:
        actions = MeetingAction.objects.select_related("body", "owner").order_by("-pk")
        if self.is_officer:
            return actions
        person = Person.objects.filter(user=self.user).first()
        if person is None:
            return actions.none()
        to_answer = recommendations.awaiting_responder(person, timezone.localdate())
        return actions.filter(Q(owner=person, state=MeetingAction.State.OPEN) | Q(pk__in=to_answer))

    def build_hit(self, row: MeetingAction) -> Hit:
        text = self.read(row, "text")
        texts = self.read_all(row, self.text_fields)
        if text == row.text:  # Otherwise it is private or redacted, and its owner could give it away.
            texts.append(self.read_owner(row))
        if len(row.text) > _TITLE_LENGTH:
            texts.append(text)
        return Hit(
            title=Truncator(row.text).chars(_TITLE_LENGTH),
            url=get_record_url(row) if self.is_officer else reverse("governance_admin:own-papers"),
            name=text,
            texts=texts,
            details=[row.body.name, _describe_responsible(row), row.get_state_display()],
        )
