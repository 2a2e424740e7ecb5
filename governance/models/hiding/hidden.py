"""Queries that collect the rows, text and files that are currently withheld or erased."""

import json
from collections.abc import Callable, Collection, Iterable, Iterator
from dataclasses import dataclass, field
from typing import Any

from django.apps import apps
from django.db.models import Q, QuerySet

from governance.models.hiding import cleaned_copies, indicators
from governance.models.hiding.active import Redaction, list_cached_redactions, list_redactions
from governance.models.hiding.columns import PUBLIC_TEXT_COLUMNS, SLUG_COLUMN
from governance.models.hiding.context import unredacted
from governance.models.hiding.kinds import KINDS, MEMBERSHIP_KIND
from governance.models.hiding.matching import TextMatcher, has_letters, matchers_for, normalize_text
from governance.models.hiding.paper_files import FILE_PART, with_file_names
from governance.models.hiding.related_rows import (
    REPORTS,
    by_kind,
    cached_related_subjects,
    copy_of,
    editions_of,
    quote_of,
    related_subjects,
    repeat_scopes,
)
from governance.models.hiding.versions import find_versions
from signpost.caching.lookups import cache_until_changed

# Text about a document may be repeated in any of its editions. An edition's text is hidden only in that edition,
# because another may say the same independently.
_OF_THE_DOCUMENT = ("document", "planneddecision", "agendaitem")
_OF_THE_EDITION = ("edition", "pin")
# Reports quote these models, as well as those that are declared as copied.
_IN_REPORTS = (
    "document",
    "edition",
    "pin",
    "workshop",
    "nationaldocument",
    "boardreport",
    "reportparagraph",
    "risk",
    "meetingaction",
)
# These models own a text's title. Other rows only repeat it.
_SAY_THEIR_TITLE = ("document", *_OF_THE_EDITION)
# The short paragraphs of a snapshot are its headings and table cells, and a slug only repeats a title.
_NO_SHORT_TEXT = ("html", SLUG_COLUMN)


@dataclass(frozen=True, slots=True)
class Hidden:
    """Everything hidden from a reader.

    `parts` maps subjects to notices by field, `copies` matches repeats of the text, `files` holds content hashes,
    `erased` maps subjects to erasure notices and `indicators` maps the titles of hidden indicators to notices.
    `late_counts` holds the titles of indicators whose small counts a snapshot may show in full.
    """

    parts: dict[str, dict[str, str]] = field(default_factory=dict)
    copies: tuple[TextMatcher, ...] = ()
    files: frozenset[str] = frozenset()
    erased: dict[str, str] = field(default_factory=dict)
    indicators: dict[str, str] = field(default_factory=dict)
    late_counts: frozenset[str] = frozenset()

    def __bool__(self) -> bool:
        return bool(self.parts or self.erased or self.indicators or self.late_counts)

    def __hash__(self) -> int:
        return hash((frozenset(self.parts), frozenset(self.erased)))

    def repeated(self, text: str, subject: str) -> TextMatcher | None:
        """Return the first withheld text that is repeated in `text`, which belongs to `subject`."""
        return next(
            (matcher for matcher in self.copies if matcher.is_repeated_in(text, lambda: repeat_scopes(subject))), None
        )


@unredacted()
def withheld(read: Callable[[Collection[str]], Collection[str]] = lambda subjects: ()) -> Hidden:
    """Return everything that is withheld, erased or was made private after being public.

    `read` returns the subjects that the reader may see anyway. The number of queries grows with the number of models
    that have withheld rows, not the number of rows.
    """
    parts = withheld_parts()
    for subject in read(list(parts)):
        del parts[subject]
    return _build_hidden(parts, related_subjects(parts))


def _build_hidden(
    parts: dict[str, dict[str, str]],
    related: dict[str, frozenset[str]],
    private_titles: Collection[str] = (),
    late_counts: frozenset[str] = frozenset(),
) -> Hidden:
    receipts = _model("Erasure")._base_manager.select_related("request").order_by("pk")
    erased = {receipt.subject: receipt.notice for receipt in receipts}
    open_titles = titles_of_open_texts(parts, parts, related) if parts else {}
    matchers: list[TextMatcher] = []
    for kind, numbers in by_kind(parts).items():
        matchers += _build_matchers(kind, numbers, parts, related, open_titles)
    # Longest first: replacing a title would otherwise stop a description that contains it from matching.
    copies = tuple(sorted(matchers, key=lambda copy: len(copy.plain), reverse=True))
    titles = dict.fromkeys(private_titles, indicators.PRIVATE_NOTICE)
    for pk in by_kind(parts).get("indicator", ()):
        if notice := parts[f"indicator:{pk}"].get("title") or parts[f"indicator:{pk}"].get(""):
            titles |= dict.fromkeys(indicators.titles_of(Q(id=pk)), notice)
    files = frozenset([*_files(parts), *indicators.chart_hashes(titles, late_counts)])
    return Hidden(with_file_names(parts), copies, files, erased, titles, late_counts)


@unredacted()
def withheld_parts() -> dict[str, dict[str, str]]:
    """Map each subject to notices for its fields that are withheld or were made private after being public.

    A redaction always covers a record's earlier versions. Later ones get their own, from `redaction.actions.withhold()`.
    """
    return _collect_parts(list_redactions())


# Replaces text that was public before the decision became private.
_NOT_PUBLIC = "Not open to the public."

_cached_private_titles = cache_until_changed(indicators.private_titles)
_cached_late_counts = cache_until_changed(indicators.list_late_count_titles)


def _find_made_private(redacted_titles: Collection[str]) -> dict[int, dict[str, str]]:
    """Map the ID of each open decision later re-recorded as private between meetings to its notices, by field.

    The notices also replace repeats in other rows. They never use the public wording, which would read as what
    those rows decided. `redacted_titles` lists the subjects whose public title must not be used either.
    """
    records = _model("Decision").records
    now = records.filter(replaces__isnull=False, replaced_by=None, opening=None).exclude(access="open")
    notices: dict[int, dict[str, str]] = {}
    before = {}
    for pk, replaced, title in now.values_list("pk", "replaces", "public_title"):
        is_redacted = f"decision:{pk}" in redacted_titles
        before[replaced] = {"": _NOT_PUBLIC, "title": _NOT_PUBLIC if is_redacted else title}
    while before:
        entries = list(records.filter(pk__in=before).values_list("pk", "access", "replaces"))
        notices |= {pk: before[pk] for pk, access, _ in entries if access == "open"}
        before = {earlier: before[pk] for pk, _, earlier in entries if earlier is not None}
    return notices


def _collect_parts(withholdings: Collection[Redaction]) -> dict[str, dict[str, str]]:
    redacted_titles = {withholding.subject for withholding in withholdings if withholding.part in ("", "public_title")}
    made_private = _find_made_private(redacted_titles)
    parts = {f"decision:{pk}": dict(notices) for pk, notices in made_private.items()}
    for subject, part, notice, _ in withholdings:
        parts.setdefault(subject, {})[part] = notice
    versions = find_versions({withholding.subject for withholding in withholdings})
    for subject, part, notice, _ in withholdings:
        if part != FILE_PART:  # taking down a wrong upload leaves the paper that it replaced
            for earlier in versions[subject].earlier:
                parts.setdefault(earlier, {}).setdefault(part, notice)
    _add_contents(parts, "edition", "pin", path="edition", part="")
    _add_contents(parts, "edition", "priorapproval", path="edition", part="")
    _add_contents(parts, "priorapproval", "keptfile", path="prior_approvals", part="")
    _add_contents(parts, "paper", "pin", path="papers", part="html")
    _add_contents(parts, "boardreport", "reportparagraph", path="report", part="")
    return parts


def _add_contents(parts: dict[str, dict[str, str]], kind: str, content: str, *, path: str, part: str) -> None:
    """Add `part` of the `content` rows, such as snapshots, of each row of this kind that is withheld in full."""
    whole = {pk: parts[f"{kind}:{pk}"].get("") for pk in by_kind(parts).get(kind, ())}
    if pks := [pk for pk, notice in whole.items() if notice]:
        for pk, owner in _model(content)._base_manager.filter(**{f"{path}__in": pks}).values_list("pk", path):
            parts.setdefault(f"{content}:{pk}", {}).setdefault(part, str(whole[owner]))


@cache_until_changed
def withheld_from_all() -> Hidden:
    parts = _collect_parts(list_cached_redactions())
    return _build_public_hidden(
        json.dumps(parts),
        tuple(cached_related_subjects(parts).items()),
        _cached_private_titles(),
        _cached_late_counts(),
    )


@cache_until_changed
def _build_public_hidden(
    parts: str,
    related: tuple[tuple[str, frozenset[str]], ...],
    private_titles: frozenset[str],
    late_counts: frozenset[str],
) -> Hidden:
    """Take the parts as JSON, to key the cache: every new decision could change them, but few do."""
    return _build_hidden(json.loads(parts), dict(related), private_titles, late_counts)


def _model(name: str) -> Any:
    return apps.get_model("governance", name)


def _build_matchers(
    kind: str,
    numbers: list[int],
    parts: dict[str, dict[str, str]],
    related: dict[str, frozenset[str]],
    open_titles: dict[str, frozenset[str]],
) -> Iterator[TextMatcher]:
    """Yield matchers for the withheld text, to find repeats of it."""
    if kind == MEMBERSHIP_KIND:
        seats = _model(kind)._base_manager.filter(pk__in=numbers)
        for seat in seats.values("pk", "person__name", "seat"):
            short_within = frozenset({copy_of(f"{kind}:{seat['pk']}")})
            notice = _model(kind)(seat=seat["seat"]).anonymous_name
            yield from matchers_for(seat["person__name"], notice=notice, is_name=True, short_within=short_within)
        return
    subjects = [f"{kind}:{number}" for number in numbers]
    columns = PUBLIC_TEXT_COLUMNS[kind]
    shared = {subject: shared_labels(subject, parts) for subject in subjects if "" in parts[subject]}
    if kind == "pin":
        cleared = {f"pin:{pk}": cleaned_copies.get_cleared_text(pk) for pk in numbers}
    else:
        cleared = cleaned_copies.get_kept_texts()
    rows = _list_versions(kind, numbers, columns).order_by("id")
    texts = ((f"{kind}:{pk}", *cell) for pk, *row in rows for cell in zip(columns, row, strict=True))
    for subject, column, text in dict.fromkeys(texts):
        if column == SLUG_COLUMN and not has_letters(text):
            continue
        hidden = parts[subject]
        if notice := hidden.get(column) or (text not in shared.get(subject, ()) and hidden.get("")):
            matchers = matchers_for(
                text,
                notice=notice,
                within=_scope(kind, related[subject]),
                is_text=column == "html",
                titles=open_titles[subject],
                short_within=frozenset() if column in _NO_SHORT_TEXT else _copy_scope(subject, related[subject]),
            )
            is_chosen_title = kind == "pin" and column == "title" and column in hidden
            for matcher in matchers:
                if is_chosen_title or not matcher.is_in(cleared.get(subject, "")):
                    yield matcher


@unredacted()
def build_short_matchers(subject: str, notices: dict[str, str]) -> list[TextMatcher]:
    """Return the matchers that redacting these fields of a row gives for text that could be an ordinary word."""
    kind, _, pk = subject.partition(":")
    if not KINDS[kind].is_redactable:
        return []
    parts = withheld_parts() | {subject: notices}
    related = related_subjects([subject])
    matchers = _build_matchers(kind, [int(pk)], parts, related, titles_of_open_texts([subject], parts, related))
    return [matcher for matcher in matchers if matcher.is_short]


def _list_versions(kind: str, numbers: list[int], columns: Collection[str]) -> QuerySet:
    """Return the ID and text of each version of the rows that another record may repeat."""
    model = _model(kind)
    current = model._base_manager.filter(id__in=numbers).order_by().values_list("id", *columns)
    if not hasattr(model, "history"):
        return current
    versions = model.history.filter(id__in=numbers).order_by().values_list("id", *columns)
    # A snapshot or an earlier year's plan may hold a copy from before the row was edited.
    if KINDS[kind].is_copied:
        return versions
    # Minutes may hold the wording from before a correction (see `ledger.corrections`).
    corrected = versions.filter(history_change_reason__startswith="record.corrected").values("id")
    return current.union(versions.filter(id__in=corrected))


@unredacted()
def shared_labels(subject: str, parts: dict[str, dict[str, str]]) -> set[str]:
    """Return the row's labels, such as a job title, that other unredacted rows give too or that it borrowed.

    Those rows did not copy them, so redacting or erasing the whole row leaves them. Choosing the field does not.
    """
    name, _, pk = subject.partition(":")
    kind = KINDS[name]
    if not (kind.labels or kind.borrowed):
        return set()
    rows = _model(name)._base_manager.order_by()
    own = rows.filter(pk=pk)
    others = rows.exclude(pk=pk).exclude(
        pk__in=by_kind(subject for subject in parts if "" in parts[subject]).get(name, ())
    )
    if kind.is_copied and "title" in kind.public:  # a row with the same title is another year's copy
        others = others.exclude(title__in=own.values("title"))
    versions = _model(name).history.filter(id=pk).order_by()
    borrowed = {text for column in kind.borrowed for text in versions.values_list(column, flat=True)}
    return borrowed | {
        text
        for column in kind.labels
        for text in others.filter(**{f"{column}__in": versions.values(column)}).values_list(column, flat=True)
    }


@unredacted()
def titles_of_open_texts(
    subjects: Collection[str], parts: dict[str, dict[str, str]], related: dict[str, frozenset[str]] | None = None
) -> dict[str, frozenset[str]]:
    """Map each subject to the normalised titles of the public, unredacted texts that it concerns.

    These titles belong to the text, even where an item or decision repeats them.
    """
    about = {
        row: edition_ids
        for row, edition_ids in editions_of(subjects, related).items()
        if row.partition(":")[0] not in _SAY_THEIR_TITLE
    }
    hidden = by_kind(row for row, notices in parts.items() if {"", "title"} & notices.keys())
    private = _model("Submission")._base_manager.exclude(access="open").values("passage__edition")
    editions = (
        _model("Edition")
        ._base_manager.filter(pk__in=frozenset().union(*about.values()))
        .exclude(
            Q(pk__in=private)
            | Q(pk__in=hidden.get("edition", ()))
            | Q(document__in=hidden.get("document", ()))
            | Q(pins__in=hidden.get("pin", ()))
        )
    )
    titles_by_edition: dict[int, set[str]] = {}
    for pk, *titles in editions.values_list("pk", "title", "document__title", "pins__title"):
        titles_by_edition.setdefault(pk, set()).update(normalize_text(title).strip() for title in titles if title)
    return {row: frozenset().union(*(titles_by_edition.get(pk, ()) for pk in about.get(row, ()))) for row in subjects}


def scopes(subjects: Collection[str]) -> dict[str, frozenset[str]]:
    """Map each subject to the scopes in which its text may be repeated, such as `meeting:3`."""
    return {
        subject: _scope(subject.partition(":")[0], belongs) for subject, belongs in related_subjects(subjects).items()
    }


def _scope(kind: str, belongs: Iterable[str]) -> frozenset[str]:
    is_copied = KINDS[kind].is_copied
    if kind in _OF_THE_EDITION:
        within = {subject for subject in belongs if subject.startswith("edition:")}
    elif kind in _OF_THE_DOCUMENT or is_copied:
        within = set(belongs)
    else:
        within = {subject for subject in belongs if not subject.startswith("document:")}
    return frozenset({*within, REPORTS} if is_copied or kind in _IN_REPORTS else within)


def _copy_scope(subject: str, belongs: Collection[str]) -> frozenset[str]:
    """Return the part of `_scope()` that holds only the record and its copies."""
    kind = subject.partition(":")[0]
    # A paper or decision takes its title from its item. An edition shares its title with its snapshots and uploads.
    sources = ("edition",) if kind in ("pin", "priorapproval") else ("agendaitem", "decision")
    originals = {subject, *(row for row in belongs if row.partition(":")[0] in sources)}
    within = _scope(kind, belongs)
    quoted = within if KINDS[kind].is_copied else within & {REPORTS}
    return frozenset({*map(copy_of, originals), *map(quote_of, quoted)})


def _files(parts: dict[str, dict[str, str]]) -> Iterator[str]:
    """Yield the SHA-256 of each file that is withheld, directly or with its paper, response or snapshot."""
    owners = (
        ("keptfile", "KeptFile", "pk"),
        ("paper", "KeptFile", "papers"),
        ("appendix", "KeptFile", "appendices"),
        ("meetingaction", "KeptFile", "responses__meeting_action"),
        ("pinnedfile", "PinnedFile", "pk"),
    )
    hidden = by_kind(parts)
    for kind, model, path in owners:
        if kind in hidden:
            yield from (
                _model(model)._base_manager.filter(**{f"{path}__in": hidden[kind]}).values_list("sha256", flat=True)
            )
    if pins := hidden.get("pin"):
        files = _model("PinnedFile")._base_manager.filter(pin__in=pins)
        yield from files.exclude(pk__in=cleaned_copies.list_cleared_files(pins)).values_list("sha256", flat=True)
