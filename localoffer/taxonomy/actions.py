"""Merge one term into another, and undo a merge.

A merged term's code resolves to its replacement in saved URLs, the API and imports.
"""

from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from django.contrib.auth.base_user import AbstractBaseUser
from django.db import transaction
from django.utils import timezone
from wagtail.signal_handlers import disable_reference_index_auto_update

from localoffer.exceptions import ActionError
from localoffer.models import AccessFact, GuideTerm, Location, PaperRequest, ServiceTerm, Term, TermMapping, TermMerge
from signpost.errors import ErrorDetail

MERGED = "Terms merged"


@dataclass(frozen=True, slots=True)
class Preview:
    """The effects of a merge: counts of affected records, and the aliases that would be added."""

    listings: int
    listings_with_both: int
    guides: int
    guides_with_both: int
    places: int
    places_with_both: int
    parts: tuple[Term, ...]
    words_of_sources: int
    names: tuple[str, ...]


# Listings store a language by code rather than by term, so merging would change their meaning.
UNMERGEABLE_VOCABULARIES = ("language",)


def validate_merge(*, term: Term, into: Term) -> list[str]:
    """Return the errors that prevent merging `term` into `into`."""
    if term.pk == into.pk:
        return [ErrorDetail("A category cannot be merged into itself. Choose another.", code="same_term")]
    if term.vocabulary_id != into.vocabulary_id:
        return [ErrorDetail(f"Choose a category from “{term.vocabulary}”.", code="different_vocabulary")]
    if term.vocabulary.code in UNMERGEABLE_VOCABULARIES:
        return [
            ErrorDetail(
                "This category cannot be merged because listings depend on its code. Edit its name or other names instead.",
                code="fixed_code",
            )
        ]
    if term.merged_into_id or into.merged_into_id:
        return [ErrorDetail("One of these categories has already been merged.", code="already_merged")]
    return []


def preview(*, term: Term, into: Term) -> Preview:
    services = _links(ServiceTerm, term, into)
    guides = _links(GuideTerm, term, into)
    places = Location.objects.filter(accessibility__point=term).distinct()
    return Preview(
        listings=len(services.moved),
        listings_with_both=len(services.both),
        guides=len(guides.moved),
        guides_with_both=len(guides.both),
        places=places.count(),
        places_with_both=places.filter(pk__in=AccessFact.objects.filter(point=into).values("location")).count(),
        parts=tuple(term.children.filter(merged_into__isnull=True).exclude(pk=into.pk)),
        words_of_sources=TermMapping.objects.filter(term=term).count(),
        names=tuple(_new_names(term, into)),
    )


@transaction.atomic
def merge(*, term: Term, into: Term, by: AbstractBaseUser) -> TermMerge:
    """Move everything that refers to `term` to `into`. Raises ActionError."""
    locked = {row.pk: row for row in _locked([term.pk, into.pk])}
    term = locked[term.pk]
    into = locked[into.pk]
    if errors := validate_merge(term=term, into=into):
        raise ActionError.from_errors(errors)
    services = _links(ServiceTerm, term, into)
    guides = _links(GuideTerm, term, into)
    facts = AccessFact.objects.filter(point=term)
    children = list(term.children.all())
    names = _new_names(term, into)
    mappings = TermMapping.objects.filter(term=term)
    requests = PaperRequest.objects.filter(need=term)
    moved = {
        "listings": [str(link.service_id) for link in services.moved],
        "both": [str(link.service_id) for link in services.both],
        "guides": [link.page_id for link in guides.moved],
        "guides_with_both": [link.page_id for link in guides.both],
        "facts": list(facts.values_list("pk", flat=True)),
        "parts": [part.pk for part in children],
        "parent_of_other": into.parent_id,
        "was_below": term in _ancestors(into),
        "names": names,
        "words": list(mappings.values_list("pk", flat=True)),
        "requests": list(requests.values_list("pk", flat=True)),
    }
    term_merge = TermMerge.objects.create(term=term, into=into, made_by=by.pk, moved=moved)
    for link in (*services.both, *guides.both):
        _with_history(link, by).delete()
    for link in (*services.moved, *guides.moved):
        link.term = into
        _with_history(link, by).save()
    _repoint_facts(facts, into, by)
    mappings.update(term=into)
    requests.update(need=into)
    into.aliases = [*into.aliases, *names]
    if moved["was_below"]:
        into.parent_id = term.parent_id
    _with_history(into, by).save()
    for part in children:
        if part.pk != into.pk:
            part.parent = into
            _with_history(part, by).save()
    term.merged_into = into
    # Wagtail's reference index task uses the default manager, which excludes merged terms.
    with disable_reference_index_auto_update():
        _with_history(term, by).save()
    return term_merge


def _ancestors(term: Term) -> Iterator[Term]:
    while term.parent is not None:
        term = term.parent
        yield term


@transaction.atomic
def undo(*, merged: TermMerge, by: AbstractBaseUser) -> None:
    """Restore a merged term and its links, except links that have since been removed. Raises ActionError."""
    term_merge = TermMerge.objects.select_for_update().get(pk=merged.pk)
    if term_merge.undone_at:
        raise ActionError("This merge has already been undone.", code="already_undone")
    terms = {row.pk: row for row in _locked([term_merge.term_id, term_merge.into_id])}
    term = terms[term_merge.term_id]
    into = terms[term_merge.into_id]
    moved = term_merge.moved
    if into.merged_into_id:
        raise ActionError(
            f"“{into}” has since been merged into “{into.current}”. Undo that merge first.", code="merged_again"
        )
    term.merged_into = None
    _with_history(term, by).save()
    for link in ServiceTerm.objects.filter(term=into, service_id__in=moved["listings"]):
        link.term = term
        _with_history(link, by).save()
    for page in GuideTerm.objects.filter(term=into, page_id__in=moved["guides"]):
        page.term = term
        page.save()
    _repoint_facts(AccessFact.objects.filter(point=into, pk__in=moved.get("facts", [])), term, by)
    _restore_dropped_links(ServiceTerm, "service_id", term, into, moved["both"], by)
    _restore_dropped_links(GuideTerm, "page_id", term, into, moved["guides_with_both"], by)
    TermMapping.objects.filter(pk__in=moved["words"], term=into).update(term=term)
    PaperRequest.objects.filter(pk__in=moved.get("requests", []), need=into).update(need=term)
    into.aliases = [name for name in into.aliases if name not in moved["names"]]
    if moved.get("was_below", into.pk in moved["parts"]):
        into.parent_id = moved["parent_of_other"]
    _with_history(into, by).save()
    for part in Term.everything.filter(pk__in=moved["parts"], parent=into):
        part.parent = term
        _with_history(part, by).save()
    term_merge.undone_at = timezone.now()
    term_merge.undone_by = by.pk
    term_merge.save()


def resolve_merged_links(links: Collection[ServiceTerm]) -> list[ServiceTerm]:
    """Point unsaved links at their current terms, and drop duplicates."""
    terms = Term.everything.in_bulk({link.term_id for link in links})
    merged = {key: term.current for key, term in terms.items() if term.merged_into_id}
    resolved: dict[tuple[Any, int], ServiceTerm] = {}
    for link in sorted(links, key=lambda link: link.term_id in merged):
        if link.term_id in merged:
            link.term = merged[link.term_id]
        resolved.setdefault((link.service_id, link.term_id), link)
    return list(resolved.values())


def resolve_merged_points(facts: Collection[Any]) -> list[AccessFact]:
    """Point unsaved access facts at their current terms. A fact whose term was deleted keeps only its text."""
    terms = Term.everything.in_bulk({fact.point_id for fact in facts if fact.point_id})
    for fact in facts:
        fact.point = terms[fact.point_id].current if fact.point_id in terms else None
    return list(facts)


def links_dropped_by_merges(*, service: Any, moment: datetime) -> list[ServiceTerm]:
    """Return a listing's links, unsaved, that merges after `moment` deleted as duplicates."""
    dropped = ServiceTerm.history.filter(service_id=service, history_type="-", history_date__gt=moment)
    return [row.instance for row in dropped.filter(history_change_reason=MERGED).order_by("history_date")]


@dataclass(frozen=True, slots=True)
class _Links:
    """A term's links: those to move, and those whose owner already has both terms."""

    moved: list[Any]
    both: list[Any]


def _links(model: Any, term: Term, into: Term) -> _Links:
    owner = "service_id" if model is ServiceTerm else "page_id"
    has_other = set(model.objects.filter(term=into).values_list(owner, flat=True))
    moved: list[Any] = []
    both: list[Any] = []
    for link in model.objects.filter(term=term).order_by("pk"):
        (both if getattr(link, owner) in has_other else moved).append(link)
    return _Links(moved, both)


def _repoint_facts(facts: Iterable[AccessFact], point: Term, by: AbstractBaseUser) -> None:
    """Point access facts at `point`. If a location then has two, both keep their text and confirmations."""
    for fact in list(facts):
        fact.point = point
        _with_history(fact, by).save()


def _restore_dropped_links(
    model: Any, owner: str, term: Term, into: Term, keys: Iterable[Any], by: AbstractBaseUser
) -> None:
    """Recreate the links that the merge dropped, for owners that still have `into`."""
    still = model.objects.filter(term=into, **{f"{owner}__in": list(keys)}).values_list(owner, flat=True)
    for key in list(still):
        _with_history(model(term=term, **{owner: key}), by).save()


def _new_names(term: Term, into: Term) -> list[str]:
    """Return the names of `term` that `into` does not already have."""
    known = {name.casefold() for name in (into.name, into.plain_name, *into.aliases)}
    names = [name for name in (term.name, term.plain_name, *term.aliases) if name and name.casefold() not in known]
    return list(dict.fromkeys(names))


def _locked(keys: list[int]) -> Iterable[Term]:
    return Term.everything.select_for_update(of=("self",)).filter(pk__in=keys).order_by("pk")


def _with_history(record: Any, by: AbstractBaseUser) -> Any:
    """Set the user and reason for the record's next history entry, and return the record."""
    record._history_user = by
    record._change_reason = MERGED
    return record
