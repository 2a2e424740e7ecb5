"""Merging one term of a vocabulary into another, and undoing that. The code of what was merged leads to the other from
then on: in saved addresses, in the feed and in imports."""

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
    """What merging would change: how many of each, and the other names that would be added."""

    listings: int
    listings_with_both: int
    guides: int
    guides_with_both: int
    places: int
    places_with_both: int
    parts: tuple[Term, ...]
    words_of_sources: int
    names: tuple[str, ...]


# A language is a code and no term: another code would say something else of the listing.
SAID_BY_CODE = ("language",)


def refusals(*, term: Term, into: Term) -> list[str]:
    """Why `term` cannot be merged into `into`."""
    if term.pk == into.pk:
        return [ErrorDetail("A category cannot be merged into itself. Choose another.", code="same_term")]
    if term.vocabulary_id != into.vocabulary_id:
        return [ErrorDetail(f"Choose a category from “{term.vocabulary}”.", code="different_vocabulary")]
    if term.vocabulary.code in SAID_BY_CODE:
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
    services, guides = _links(ServiceTerm, term, into), _links(GuideTerm, term, into)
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
    """Everything about `term` is about `into` from now on. Raises ActionError."""
    held = {each.pk: each for each in _locked([term.pk, into.pk])}
    term, into = held[term.pk], held[into.pk]
    if refused := refusals(term=term, into=into):
        raise ActionError.from_errors(refused)
    services, guides = _links(ServiceTerm, term, into), _links(GuideTerm, term, into)
    facts = AccessFact.objects.filter(point=term)
    parts = list(term.children.all())
    names = _new_names(term, into)
    words = TermMapping.objects.filter(term=term)
    requests = PaperRequest.objects.filter(need=term)
    moved = {
        "listings": [str(link.service_id) for link in services.moved],
        "both": [str(link.service_id) for link in services.both],
        "guides": [link.page_id for link in guides.moved],
        "guides_with_both": [link.page_id for link in guides.both],
        "facts": list(facts.values_list("pk", flat=True)),
        "parts": [part.pk for part in parts],
        "parent_of_other": into.parent_id,
        "was_below": term in _above(into),
        "names": names,
        "words": list(words.values_list("pk", flat=True)),
        "requests": list(requests.values_list("pk", flat=True)),
    }
    made = TermMerge.objects.create(term=term, into=into, made_by=by.pk, moved=moved)
    for link in (*services.both, *guides.both):
        _told(link, by).delete()
    for link in (*services.moved, *guides.moved):
        link.term = into
        _told(link, by).save()
    _answer(facts, into, by)
    words.update(term=into)
    requests.update(need=into)
    into.aliases = [*into.aliases, *names]
    if moved["was_below"]:
        into.parent_id = term.parent_id
    _told(into, by).save()
    for part in parts:
        if part.pk != into.pk:
            part.parent = into
            _told(part, by).save()
    term.merged_into = into
    # Wagtail's task would look among the terms in use for this one, and not find it.
    with disable_reference_index_auto_update():
        _told(term, by).save()
    return made


def _above(term: Term) -> Iterator[Term]:
    """What it is a part of, and what that is a part of."""
    while term.parent is not None:
        term = term.parent
        yield term


@transaction.atomic
def undo(*, merged: TermMerge, by: AbstractBaseUser) -> None:
    """The term stands again, with what it had. What somebody took from the other since stays taken. Raises ActionError."""
    held = TermMerge.objects.select_for_update().get(pk=merged.pk)
    if held.undone_at:
        raise ActionError("This merge has already been undone.", code="already_undone")
    terms = {each.pk: each for each in _locked([held.term_id, held.into_id])}
    term, into, moved = terms[held.term_id], terms[held.into_id], held.moved
    if into.merged_into_id:
        raise ActionError(
            f"“{into}” has since been merged into “{into.current}”. Undo that merge first.", code="merged_again"
        )
    term.merged_into = None
    _told(term, by).save()
    for link in ServiceTerm.objects.filter(term=into, service_id__in=moved["listings"]):
        link.term = term
        _told(link, by).save()
    for page in GuideTerm.objects.filter(term=into, page_id__in=moved["guides"]):
        page.term = term
        page.save()
    _answer(AccessFact.objects.filter(point=into, pk__in=moved.get("facts", [])), term, by)
    _give_back(ServiceTerm, "service_id", term, into, moved["both"], by)
    _give_back(GuideTerm, "page_id", term, into, moved["guides_with_both"], by)
    TermMapping.objects.filter(pk__in=moved["words"], term=into).update(term=term)
    PaperRequest.objects.filter(pk__in=moved.get("requests", []), need=into).update(need=term)
    into.aliases = [name for name in into.aliases if name not in moved["names"]]
    if moved.get("was_below", into.pk in moved["parts"]):
        into.parent_id = moved["parent_of_other"]
    _told(into, by).save()
    for part in Term.everything.filter(pk__in=moved["parts"], parent=into):
        part.parent = term
        _told(part, by).save()
    held.undone_at, held.undone_by = timezone.now(), by.pk
    held.save()


def of_now(links: Collection[ServiceTerm]) -> list[ServiceTerm]:
    """What listings were about once, not saved: with the term that each means now, once a listing."""
    terms = Term.everything.in_bulk({link.term_id for link in links})
    merged = {key: term.current for key, term in terms.items() if term.merged_into_id}
    found: dict[tuple[Any, int], ServiceTerm] = {}
    for link in sorted(links, key=lambda link: link.term_id in merged):
        if link.term_id in merged:
            link.term = merged[link.term_id]
        found.setdefault((link.service_id, link.term_id), link)
    return list(found.values())


def points_of_now(facts: Collection[Any]) -> list[AccessFact]:
    """What was known of getting in once, not saved: of the point that each means now. What is no term any more is told in
    its words alone."""
    terms = Term.everything.in_bulk({fact.point_id for fact in facts if fact.point_id})
    for fact in facts:
        fact.point = terms[fact.point_id].current if fact.point_id in terms else None
    return list(facts)


def dropped_since(*, service: Any, moment: datetime) -> list[ServiceTerm]:
    """What the listing with the key `service` was about, not saved, until a merge after `moment` made it say so twice."""
    dropped = ServiceTerm.history.filter(service_id=service, history_type="-", history_date__gt=moment)
    return [row.instance for row in dropped.filter(history_change_reason=MERGED).order_by("history_date")]


@dataclass(frozen=True, slots=True)
class _Links:
    """The links to a term: those to be moved, and those of what has the other term too."""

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


def _answer(facts: Iterable[AccessFact], point: Term, by: AbstractBaseUser) -> None:
    """Makes what is known of getting in an answer about `point`. Where a place has one already both stay, each with its
    words and with who confirmed it."""
    for fact in list(facts):
        fact.point = point
        _told(fact, by).save()


def _give_back(model: Any, owner: str, term: Term, into: Term, keys: Iterable[Any], by: AbstractBaseUser) -> None:
    """The links that were dropped, to what still has the other term."""
    still = model.objects.filter(term=into, **{f"{owner}__in": list(keys)}).values_list(owner, flat=True)
    for key in list(still):
        _told(model(term=term, **{owner: key}), by).save()


def _new_names(term: Term, into: Term) -> list[str]:
    """What families and imports call `term`, less what `into` is called already."""
    known = {name.casefold() for name in (into.name, into.plain_name, *into.aliases)}
    names = [name for name in (term.name, term.plain_name, *term.aliases) if name and name.casefold() not in known]
    return list(dict.fromkeys(names))


def _locked(keys: list[int]) -> Iterable[Term]:
    return Term.everything.select_for_update(of=("self",)).filter(pk__in=keys).order_by("pk")


def _told(record: Any, by: AbstractBaseUser) -> Any:
    """`record`, whose history says who did it."""
    record._history_user = by
    record._change_reason = MERGED
    return record
