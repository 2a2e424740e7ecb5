"""Work out which rows are hidden from the public, and why: private items, embargoes and later takedowns.

Their entries stay in the chain but are exported without payloads.
"""

from collections.abc import Iterator
from dataclasses import dataclass, field
from functools import cache
from typing import Any

from django.db.models import CharField, Exists, Max, Model, OuterRef, Q, QuerySet, Subquery, Value
from django.db.models.functions import Cast, Concat

from governance.core.ledger.registry import get_model
from governance.models import (
    AgendaItem,
    Appendix,
    Attendance,
    Decision,
    Document,
    Edition,
    Erasure,
    FeedbackTheme,
    Indicator,
    KeptFile,
    LedgerEntry,
    Measure,
    Meeting,
    Minutes,
    Paper,
    Passage,
    Pin,
    PinnedFile,
    TextCorrection,
    Withholding,
)
from governance.models.decisions.decision import CONCERNS_PREFIXES, kept_private
from governance.models.hiding import stored_counts
from governance.models.hiding.hidden import Hidden, withheld, withheld_parts
from governance.models.hiding.kinds import KINDS, Kind
from governance.models.hiding.reader import unredacted
from governance.models.hiding.related_rows import by_kind
from governance.models.submissions import CLOSED, Access
from governance.states import EditionState
from signpost.caching.lookups import cache_until_changed


def _access_lookups(kind: Kind) -> Iterator[str]:
    """Yield the lookups that make a row private. The most direct comes last, so that its ground wins."""
    yield from kind.private_by
    if (decision := kind.private_with_decision) is not None:
        for about in reversed(CONCERNS_PREFIXES):
            yield f"{decision}{about}access"
            yield f"{decision}{about}agenda_item__access"


PRIVATE = tuple((get_model(name), lookup) for name, kind in KINDS.items() for lookup in _access_lookups(kind))
PRIVATE_TEXTS = {
    get_model(name): (kind.submissions, kind.decisions) for name, kind in KINDS.items() if kind.submissions
}
# Models that hold a text amended by a body or to meet a condition, with the lookup to the snapshot. It has no
# submission.
AMENDED: dict[type[Model], str] = {Pin: "", PinnedFile: "pin__"}
# The ledger action for attendance that was saved before it became public.
ATTENDANCE_DRAFTED = "attendance.drafted"
_NOT_PUBLISHED = "Not published"


def grounds(*subjects: str) -> dict[str, str]:
    """Map each hidden subject to its ground, optionally only for `subjects`."""
    by_subject = _grounds()
    return {subject: ground for subject, ground in by_subject.items() if not subjects or subject in subjects}


@cache_until_changed
def _grounds() -> dict[str, str]:
    by_subject = dict.fromkeys(_unpublished_subjects(), _NOT_PUBLISHED)
    by_subject |= dict.fromkeys(_private_draft_subjects(), "Private draft") | dict(_private_subjects())
    by_subject |= dict.fromkeys(removed_subjects(), "Removed before publication")
    by_subject |= dict.fromkeys(removed_attachment_files(), "Removed from a response")
    with unredacted():
        hidden = list(Withholding.objects.filter(lifted_at__isnull=True))
    # The reason for a correction may quote the text.
    corrections = TextCorrection.objects.filter(pin__amends__in=by_kind(withheld_parts()).get("pin", ()))
    by_subject |= {
        f"textcorrection:{pk}": "It corrects what is withheld" for pk in corrections.values_list("pk", flat=True)
    }
    by_subject |= {takedown.subject: takedown.get_ground_display() for takedown in hidden}
    return by_subject | {f"withholding:{takedown.pk}": takedown.get_ground_display() for takedown in hidden}


def _unpublished_subjects() -> Iterator[str]:
    for pk, condition, redated in Decision.records.unpublished().values_list("pk", "conditions", "date_corrections"):
        yield f"decision:{pk}"
        if condition:
            yield f"condition:{condition}"
        if redated:
            yield f"datecorrection:{redated}"
    for pk in _unpublished_attendance().values_list("pk", flat=True):
        yield f"attendance:{pk}"
    for pk in FeedbackTheme.objects.filter(is_private=True).values_list("pk", flat=True):
        yield f"feedbacktheme:{pk}"


def meetings_with_public_record() -> QuerySet[Meeting]:
    """Return the meetings with a published decision or published minutes. Either makes their attendance public."""
    decisions = Decision.records.published().filter(agenda_item__meeting=OuterRef("pk"))
    minutes = Minutes.objects.filter(meeting=OuterRef("pk"), is_unpublished=False)
    return Meeting.objects.filter(Exists(minutes) | Exists(decisions))


def has_unpublished_attendance(meeting: Meeting) -> bool:
    return _unpublished_attendance().filter(meeting=meeting).exists()


@cache
def _unpublished_attendance() -> QuerySet[Attendance]:
    """Return a queryset to filter. It is built once, because building it takes longer than running it."""
    subject = Concat(Value("attendance:"), Cast(OuterRef("pk"), CharField()))
    was_drafted = Exists(LedgerEntry.objects.filter(subject=subject, action=ATTENDANCE_DRAFTED))
    is_published = Exists(meetings_with_public_record().filter(pk=OuterRef("meeting")))
    return Attendance.objects.filter(was_drafted, ~is_published).order_by()


def _was_corrected_before_publication(entry: LedgerEntry) -> bool:
    return entry.action == ATTENDANCE_DRAFTED and entry.seq != _get_last_attendance_drafts().get(entry.subject)


@cache_until_changed
def _get_last_attendance_drafts() -> dict[str, int]:
    """Map each subject to the last entry that drafted it."""
    drafts = LedgerEntry.objects.filter(action=ATTENDANCE_DRAFTED)
    return dict(drafts.order_by().values_list("subject").annotate(Max("seq")))


@cache_until_changed
def removed_subjects() -> frozenset[str]:
    """Return the removed papers and appendices, and each upload of their files that is no longer used."""
    hashes = dict(Paper.objects.filter(is_removed=True).values_list("pk", "file__sha256"))
    unused = Appendix.objects.exclude(removed_at=None).exclude(file__papers__is_removed=False)
    appendix_hashes = dict(unused.values_list("pk", "file__sha256"))
    uploads = KeptFile.objects.filter(sha256__in=[*hashes.values(), *appendix_hashes.values()])
    uploads = uploads.exclude(papers__is_removed=False).exclude(appendices__in=Appendix.objects.filter(removed_at=None))
    appendices = [f"appendix:{pk}" for pk in appendix_hashes]
    papers = [f"paper:{pk}" for pk in hashes]
    files = [f"keptfile:{pk}" for pk in uploads.values_list("pk", flat=True)]
    return frozenset(papers + appendices + files)


@cache_until_changed
def removed_attachment_files() -> frozenset[str]:
    """Return the uploads that were removed from responses to scrutiny."""
    uploads = KeptFile.objects.filter(responses__is_removed=True)
    return frozenset(f"keptfile:{pk}" for pk in uploads.values_list("pk", flat=True))


# Marks the payload of minutes saved before publication. Free text cannot match it, because its quotes are escaped.
_UNPUBLISHED = '"is_unpublished":true'
# These entries give the value of an unpublished forecast.
_PRIVATE_FORECAST_ACTIONS = ("indicator.forecast_added", "indicator.forecast_changed", "indicator.forecast_deleted")
# Marks the payload of an answer while it was private. Publishing a summary does not publish these earlier versions.
PRIVATE_ANSWER = '"is_private":true'


@dataclass(frozen=True, slots=True)
class PayloadFilter:
    """Decide which payloads to withhold, loading the grounds once for many entries."""

    grounds: dict[str, str] = field(default_factory=grounds)
    hidden: Hidden = field(default_factory=withheld)
    small_counts: stored_counts.SmallCounts = field(default_factory=stored_counts.load_small_counts)

    def ground_of(self, entry: LedgerEntry) -> str | None:
        """Return why an entry's payload is withheld, if it is: a hidden subject, a small count or redacted text."""
        if not hasattr(entry, "payload"):
            return self.hidden.erased.get(entry.subject)
        if ground := self.grounds.get(entry.subject):
            return ground
        if notices := self.hidden.parts.get(entry.subject):
            return next(iter(notices.values()))
        text = str(entry.payload.canonical)  # may be bytes after tampering
        if _UNPUBLISHED in text or _was_corrected_before_publication(entry):
            return _NOT_PUBLISHED
        if entry.subject.startswith("indicator:") and _has_private_figure(entry):
            return _NOT_PUBLISHED
        if entry.subject.startswith("feedbacktheme:") and PRIVATE_ANSWER in text:
            return _NOT_PUBLISHED
        if self.small_counts.is_revealed_by(entry.subject, text):
            return stored_counts.GROUND
        repeats = self.hidden.repeated(text.replace('\\"', '"'), entry.subject)
        return "It repeats what is withheld" if repeats else None


def _has_private_figure(entry: LedgerEntry) -> bool:
    return entry.action in _PRIVATE_FORECAST_ACTIONS or entry.subject in _get_private_indicators()


@cache_until_changed
def _get_private_indicators() -> frozenset[str]:
    keys = Indicator._base_manager.filter(is_public=False).values_list("pk", flat=True)
    return frozenset(f"indicator:{pk}" for pk in keys)


@cache_until_changed
def subjects_with_private_figures() -> frozenset[str]:
    """Return the private indicators and their measures, and the indicators whose history quotes a private forecast."""
    measures = Measure._base_manager.filter(indicator__is_public=False).values_list("pk", flat=True)
    forecasts = LedgerEntry.objects.filter(action__in=_PRIVATE_FORECAST_ACTIONS)
    return _get_private_indicators().union(
        forecasts.values_list("subject", flat=True), (f"measure:{pk}" for pk in measures)
    )


def erased_subjects() -> dict[str, int]:
    """Map each erased subject to the last entry whose payload may have been deleted."""
    return dict(Erasure.objects.order_by().values_list("subject").annotate(Max("up_to")))


def private_rows() -> Iterator[QuerySet]:
    """Yield a queryset of private rows for each model.

    A text considered in private is private unless it was also submitted in public. A document is private unless it
    has a publicly known edition.
    """
    for model in dict.fromkeys(model for model, _ in PRIVATE):
        is_private = Q()
        for access_of in (lookup for candidate, lookup in PRIVATE if candidate is model):
            is_private |= _private_filter(model, access_of)
        yield model._default_manager.filter(is_private)
    for rows, _ in _private_texts():
        yield rows
    yield Minutes.objects.filter(pk__in=minutes_revealing_private_items().values("id"))


def has_private_source(row: Model) -> bool:
    """Return whether the row is private, or is part of a text that any body took in private.

    This is stricter than `grounds()`, and needs only one query.
    """
    model: Any = type(row)
    return _get_rows_with_private_source(model).filter(pk=row.pk).exists()


@cache
def _get_rows_with_private_source(model: type[Model]) -> QuerySet:
    """Return a queryset to filter. It is built once, because building it takes longer than running it."""
    lookups = [lookup for candidate, lookup in PRIVATE if candidate is model]
    if model in AMENDED:
        lookups.append(f"{AMENDED[model]}edition__passages__submissions__access")
    elif model in PRIVATE_TEXTS:
        submissions, _ = PRIVATE_TEXTS[model]
        lookups.append(f"{submissions}__access")
    is_private = Q(pk__in=[])
    for lookup in lookups:
        is_private |= _private_filter(model, lookup)
    return model._base_manager.filter(is_private)


def minutes_revealing_private_items() -> QuerySet:
    """Return the versions of minutes that were written before an item became private, and so report it in full.

    There is one row for each such item (`meeting__items`). Confirmed minutes stay public as they are: an item on
    their agenda can be made private only from the later agenda that it moved to.
    """
    then = AgendaItem.history.filter(id=OuterRef("meeting__items"), history_date__lte=OuterRef("written_at"))
    written = Minutes.history.exclude(text="").filter(meeting__items__access__in=CLOSED)
    confirmed = Minutes.objects.exclude(state=Minutes.State.DRAFT).filter(
        pk=OuterRef("id"), written_at=OuterRef("written_at")
    )
    return written.annotate(access_then=Subquery(then.order_by("-history_id").values("access")[:1])).filter(
        ~Exists(confirmed), access_then=Access.OPEN
    )


def _private_filter(model: type[Model], access_of: str) -> Q:
    """Return a filter for rows that the lookup makes private. A decision's access is fixed, but it may have been
    opened.
    """
    prefix = access_of.removesuffix("access")
    if prefix.endswith(("concerns__", "decision__", "replaced_by__")) or (model is Decision and not prefix):
        return kept_private(prefix)
    return Q(**{f"{access_of}__in": CLOSED})


def private_editions() -> QuerySet:
    """Return the editions submitted only in private. Even their existence is hidden from the public."""
    return Edition.objects.filter(pk__in=_submitted_only_in_private(Edition).values("pk"))


def public_documents() -> QuerySet:
    """Return the documents with a publicly known edition, which excludes drafts and private submissions."""
    return Document.objects.filter(editions__in=_public_editions().values("pk")).distinct()


def _private_texts() -> Iterator[tuple[QuerySet, str]]:
    """Yield each model's private texts with the lookup to their access level."""
    for model, (submissions, _) in PRIVATE_TEXTS.items():
        yield _submitted_only_in_private(model), f"{submissions}__access"
    for model, pin in AMENDED.items():
        yield _amended_in_private(model, pin), f"{pin}edition__passages__submissions__access"


def _amended_in_private(model: type[Model], pin: str) -> QuerySet:
    """Return the amended texts of editions considered in private, unless the amended text was decided on in public."""
    filters = {f"{pin}submissions": None, f"{pin}edition__passages__submissions__access__in": CLOSED}
    in_public = {f"{pin}decisions__in": Decision.records.open().exclude_replaced()}
    return model._default_manager.filter(**filters).exclude(**in_public)


def _submitted_only_in_private(model: type[Model]) -> QuerySet:
    """Return a model's private texts. Subqueries are kept few, because older SQLite limits their depth."""
    submissions, decisions = PRIVATE_TEXTS[model]
    access_of = f"{submissions}__access"
    closed = model._default_manager.filter(**{f"{access_of}__in": CLOSED}).exclude(**{access_of: Access.OPEN})
    if decisions:
        in_public = Decision.records.open().exclude_replaced().filter(**{decisions: OuterRef("pk")})
        closed = closed.exclude(Exists(in_public))
    if model is Document:
        return closed.exclude(pk__in=_public_editions().values("document"))
    return closed


def _public_editions() -> QuerySet[Edition]:
    """Return the editions submitted in public or known from another source.

    An edition that a body decided on in public stays known when it returns to draft. A draft that was withdrawn
    without being submitted stays unknown.
    """
    decided = (
        Decision.records.open()
        .exclude_replaced()
        .filter(submission__isnull=False)
        .values("submission__passage__edition")
    )
    is_known = ~Q(state=EditionState.DRAFTING) | Q(pk__in=decided)
    is_abandoned = Q(state=EditionState.WITHDRAWN) & ~Q(pk__in=Passage.objects.values("edition"))
    return (
        Edition.objects.filter(is_known)
        .exclude(is_abandoned)
        .exclude(pk__in=_submitted_only_in_private(Edition).values("pk"))
    )


def _private_draft_subjects() -> Iterator[str]:
    """Yield each private circulation, the snapshots of those and of workshops, and the snapshots' files."""
    pins = Pin.objects.filter(Q(consultation__is_private=True) | Q(workshop__isnull=False))
    for pin, circulation, file in pins.values_list("pk", "consultation", "files"):
        yield f"pin:{pin}"
        if circulation:
            yield f"consultation:{circulation}"
        if file:
            yield f"pinnedfile:{file}"


def _private_subjects() -> Iterator[tuple[str, str]]:
    labels = dict(Access.choices)
    for model, rows in _get_access_queries():
        for pk, access in rows.all():
            yield f"{model._meta.model_name}:{pk}", labels[access]


@cache
def _get_access_queries() -> list[tuple[type[Model], QuerySet[Any, Any]]]:
    """Return querysets to copy, of private rows' IDs and access levels. They take longer to build than to run."""
    private = [(model._default_manager.filter(_private_filter(model, lookup)), lookup) for model, lookup in PRIVATE]
    private += _private_texts()
    queries = [(rows.model, rows.values_list("pk", access_of)) for rows, access_of in private]
    queries.append((Minutes, minutes_revealing_private_items().values_list("id", "meeting__items__access")))
    return queries
