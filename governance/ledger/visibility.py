"""What of the record is closed to the public, and on which ground: what was taken in private, and what
was withheld since. Its entries stay in the chain, without their payloads."""

from collections.abc import Iterator
from dataclasses import dataclass, field

from django.db.models import Exists, Max, Model, OuterRef, Q, QuerySet, Subquery

from governance.models import (
    AgendaItem,
    Ambition,
    CallIn,
    Condition,
    Consultation,
    Decision,
    Document,
    Edition,
    Engagement,
    EngagementGap,
    Erasure,
    FeedbackTheme,
    Finding,
    Implication,
    Interest,
    Judgement,
    KeptFile,
    LedgerEntry,
    Measure,
    MeetingAction,
    Milestone,
    Minutes,
    Override,
    OverrideProposal,
    Paper,
    Passage,
    Pin,
    PinnedFile,
    PlanAction,
    PlanYear,
    Priority,
    ProgressUpdate,
    Rectification,
    ScrutinyDetail,
    Submission,
    Withholding,
    WorkItem,
    Workshop,
)
from governance.models.decisions import ABOUT, kept_private
from governance.models.redaction.cache import while_unchanged
from governance.models.redaction.hidden import Hidden, withheld
from governance.models.redaction.reader import as_held
from governance.models.submissions import CLOSED, Access
from governance.states import EditionState


def _as_decided(model: type[Model], decision: str = "") -> Iterator[tuple[type[Model], str]]:
    """A decision, or what hangs on one, is as private as that was taken, and as what it is about."""
    for about in reversed(ABOUT):
        yield model, f"{decision}{about}access"
        yield model, f"{decision}{about}agenda_item__access"


# What is private, by itself or with what it hangs on, and where that says so; the nearest last.
PRIVATE: tuple[tuple[type[Model], str], ...] = (
    # What its recorder replaced is as private as what took its place, and as its text.
    (Decision, "replaced_by__submission__access"),
    (Decision, "replaced_by__access"),
    *_as_decided(Decision),
    (Condition, "decision__replaced_by__submission__access"),
    (Condition, "decision__replaced_by__access"),
    *_as_decided(Condition, "decision__"),
    (Interest, "agenda_item__access"),
    (MeetingAction, "agenda_item__access"),
    (ScrutinyDetail, "meeting_action__agenda_item__access"),
    (WorkItem, "arose_from__access"),
    (WorkItem, "decision__access"),
    (WorkItem, "agenda_item__access"),
    (Override, "agenda_item__access"),
    (OverrideProposal, "agenda_item__access"),
    *_as_decided(Rectification, "decision__"),
    *_as_decided(CallIn, "decision__"),
    (KeptFile, "papers__agenda_item__access"),
    (KeptFile, "papers__access"),
    (Paper, "agenda_item__access"),
    (AgendaItem, "access"),
    (Submission, "access"),
    (Paper, "access"),
)
# Texts, with the way to what they were put before a body as, and to what was decided on them. One that was also put before a
# body in public, or decided on in public before that was private, is public. What an edition means may be written anew for each
# body, and a document is as public as its editions.
PRIVATE_TEXTS: dict[type[Model], tuple[str, str]] = {
    PinnedFile: ("pin__submissions", "pin__decisions"),
    Pin: ("submissions", "decisions"),
    Passage: ("submissions", "submissions__decisions"),
    Edition: ("passages__submissions", "passages__submissions__decisions"),
    Finding: ("edition__passages__submissions", ""),
    Judgement: ("edition__passages__submissions", ""),
    Consultation: ("edition__passages__submissions", ""),
    Implication: ("edition__passages__submissions", ""),
    Workshop: ("edition__passages__submissions", ""),
    Engagement: ("edition__passages__submissions", ""),
    FeedbackTheme: ("edition__passages__submissions", ""),
    EngagementGap: ("edition__passages__submissions", ""),
    PlanYear: ("edition__passages__submissions", ""),
    Ambition: ("year__edition__passages__submissions", ""),
    Priority: ("year__edition__passages__submissions", ""),
    PlanAction: ("priority__year__edition__passages__submissions", ""),
    Measure: ("priority__year__edition__passages__submissions", ""),
    Milestone: ("action__priority__year__edition__passages__submissions", ""),
    ProgressUpdate: ("action__priority__year__edition__passages__submissions", ""),
    Document: ("editions__passages__submissions", ""),
}
# What says a text as a body changed it, or as it meets a condition, with the way to that text. No body has it before it.
AMENDED: dict[type[Model], str] = {Pin: "", PinnedFile: "pin__"}


def grounds(*subjects: str) -> dict[str, str]:
    """By how the ledger names it, why something is closed: of `subjects`, or of all there is."""
    found = _grounds()
    return {subject: ground for subject, ground in found.items() if not subjects or subject in subjects}


@while_unchanged
def _grounds() -> dict[str, str]:
    found = dict(_closed())
    with as_held():
        hidden = list(Withholding.objects.filter(lifted_at__isnull=True))
    found |= {each.subject: each.get_ground_display() for each in hidden}
    return found | {f"withholding:{each.pk}": each.get_ground_display() for each in hidden}


# So reads what was entered of minutes before they were published; within words, the quotes would be escaped.
_UNPUBLISHED = '"is_unpublished":true'


@dataclass(frozen=True, slots=True)
class Closed:
    """What of the chain goes out without its payload, asked for once for many entries."""

    grounds: dict[str, str] = field(default_factory=grounds)
    hidden: Hidden = field(default_factory=withheld)

    def ground_of(self, entry: LedgerEntry) -> str | None:
        """Why the payload of an entry is not shown: by its subject, or because it repeats words that are withheld."""
        if not hasattr(entry, "payload"):
            return self.hidden.erased.get(entry.subject)
        if ground := self.grounds.get(entry.subject):
            return ground
        if notices := self.hidden.parts.get(entry.subject):
            return next(iter(notices.values()))
        text = str(entry.payload.canonical)  # bytes, where somebody tampered with it
        if _UNPUBLISHED in text:
            return "Not published"
        repeats = self.hidden.repeated(text.replace('\\"', '"'), entry.subject)
        return "It repeats what is withheld" if repeats else None


def erased() -> dict[str, int]:
    """The subjects whose words were erased, as the ledger names them, each with the last entry that may have lost
    what it recorded."""
    return dict(Erasure.objects.order_by().values_list("subject").annotate(Max("up_to")))


def private_rows() -> Iterator[QuerySet]:
    """The rows that were taken in private, model by model. A text is private with what was decided on it in private,
    unless it was also put before a body in public; a document, unless it has an edition that anyone may know of."""
    for model in dict.fromkeys(model for model, _ in PRIVATE):
        is_private = Q()
        for access_of in (way for each, way in PRIVATE if each is model):
            is_private |= _says_so(model, access_of)
        yield model._default_manager.filter(is_private)
    for rows, _ in _private_texts():
        yield rows
    yield Minutes.objects.filter(pk__in=said_in_minutes().values("id"))


def said_in_minutes() -> QuerySet:
    """Each version of minutes that was written before an item was taken in private, and says all of it, once for each such
    item (`meeting__items`). Minutes that a meeting has confirmed are public as they are: an item is closed on an agenda with
    such minutes only from the later one to which it went."""
    then = AgendaItem.history.filter(id=OuterRef("meeting__items"), history_date__lte=OuterRef("written_at"))
    written = Minutes.history.exclude(text="").filter(meeting__items__access__in=CLOSED)
    confirmed = Minutes.objects.exclude(state=Minutes.State.DRAFT).filter(
        pk=OuterRef("id"), written_at=OuterRef("written_at")
    )
    return written.annotate(access_then=Subquery(then.order_by("-history_id").values("access")[:1])).filter(
        ~Exists(confirmed), access_then=Access.OPEN
    )


def _says_so(model: type[Model], access_of: str) -> Q:
    """That a row says, by that way, that it is private. A decision says so for good, and may have been opened since."""
    way = access_of.removesuffix("access")
    if way.endswith(("concerns__", "decision__", "replaced_by__")) or (model is Decision and not way):
        return kept_private(way)
    return Q(**{f"{access_of}__in": CLOSED})


def editions() -> QuerySet:
    """Those that were put before bodies in private alone: anyone else does not even read that they are there."""
    return _in_private_alone(Edition)


def documents() -> QuerySet:
    """Those of which anyone may know an edition: more than drafts, and what is before bodies in private."""
    return Document.objects.filter(editions__in=_known()).distinct()


def _private_texts() -> Iterator[tuple[QuerySet, str]]:
    """The texts that are private, model by model, each with the way to where that is said."""
    for model, (submissions, _) in PRIVATE_TEXTS.items():
        yield _in_private_alone(model), f"{submissions}__access"
    for model, pin in AMENDED.items():
        yield _amended_in_private(model, pin), f"{pin}edition__passages__submissions__access"


def _amended_in_private(model: type[Model], pin: str) -> QuerySet:
    """As private as the edition was before a body, unless the amended text was decided on in public."""
    found = {f"{pin}submissions": None, f"{pin}edition__passages__submissions__access__in": CLOSED}
    in_public = {f"{pin}decisions__in": Decision.objects.open().standing()}
    return model._default_manager.filter(**found).exclude(**in_public)


def _in_private_alone(model: type[Model]) -> QuerySet:
    submissions, decisions = PRIVATE_TEXTS[model]
    access_of = f"{submissions}__access"
    closed = model._default_manager.filter(**{f"{access_of}__in": CLOSED}).exclude(**{access_of: Access.OPEN})
    if decisions:
        closed = closed.exclude(**{f"{decisions}__in": Decision.objects.open().standing()})
    return closed.exclude(editions__in=_known()) if model is Document else closed


def _known() -> QuerySet[Edition]:
    """The editions that were put before a body in public, or are known from elsewhere. One on which a body decided in public
    stays known when it is a draft again."""
    decided = Decision.objects.open().standing().filter(submission__isnull=False).values("submission__passage__edition")
    is_known = ~Q(state=EditionState.DRAFTING) | Q(pk__in=decided)
    return Edition.objects.filter(is_known).exclude(pk__in=editions())


def _closed() -> Iterator[tuple[str, str]]:
    labels = dict(Access.choices)
    found = [(model._default_manager.filter(_says_so(model, way)), way) for model, way in PRIVATE]
    found += _private_texts()
    for rows, access_of in found:
        for pk, access in rows.values_list("pk", access_of):
            yield f"{rows.model._meta.model_name}:{pk}", labels[access]
    for pk, access in said_in_minutes().values_list("id", "meeting__items__access"):
        yield f"minutes:{pk}", labels[access]
