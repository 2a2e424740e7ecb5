"""What a row of the record belongs to: its meeting or edition, and the decision or item that it is about, takes the place of
or came from. What is said of a matter is said again wherever it comes back, so whoever keeps words from readers, erases or
holds them asks here how far they may have gone."""

from collections.abc import Collection, Iterable, Iterator
from typing import Any

from django.apps import apps
from django.db.models import Q

# By kind of row, the ways to where it stands.
_STANDS_IN: dict[str, tuple[tuple[str, str], ...]] = {
    "decision": (
        ("meeting", "agenda_item__meeting"),
        ("edition", "submission__passage__edition"),
        ("document", "submission__passage__edition__document"),
    ),
    "pin": (("edition", "edition"), ("document", "edition__document")),
    "document": (("document", "pk"),),
    "edition": (("edition", "pk"), ("document", "document")),
    "passage": (("edition", "edition"), ("document", "edition__document")),
    "meeting": (("meeting", "pk"),),
    "agendaitem": (
        ("meeting", "meeting"),
        ("edition", "submission__passage__edition"),
        ("document", "submission__passage__edition__document"),
    ),
    "interest": (("meeting", "agenda_item__meeting"),),
    "paper": (("meeting", "meeting"), ("edition", "pin__edition"), ("document", "pin__edition__document")),
    "minutes": (("meeting", "meeting"),),
    "meetingaction": (("meeting", "agenda_item__meeting"), ("body", "body")),
    "condition": (("meeting", "decision__agenda_item__meeting"),),
    "callin": (("meeting", "decision__agenda_item__meeting"),),
    "confirmation": (("meeting", "decision__agenda_item__meeting"),),
    "planneddecision": (("document", "document"), ("meeting", "decision__agenda_item__meeting")),
    "consultation": (("edition", "edition"), ("document", "edition__document")),
    "implication": (("edition", "edition"), ("document", "edition__document")),
    "workshop": (("edition", "edition"), ("document", "edition__document")),
    **dict.fromkeys(
        ("engagement", "feedbacktheme", "engagementgap"), (("edition", "edition"), ("document", "edition__document"))
    ),
    "finding": (("edition", "edition"), ("document", "edition__document")),
    "judgement": (("edition", "edition"), ("document", "edition__document")),
    "rectification": (
        ("meeting", "meeting"),
        ("meeting", "decision__agenda_item__meeting"),
        ("edition", "decision__submission__passage__edition"),
        ("document", "decision__submission__passage__edition__document"),
    ),
    "workitem": (("meeting", "agenda_item__meeting"), ("meeting", "arose_from__meeting")),
    "pinnedfile": (("edition", "pin__edition"), ("document", "pin__edition__document")),
}
# By kind of row, the ways to what it hangs on: what it is about, takes the place of, or came from.
_HANGS_ON: dict[str, tuple[tuple[str, str], ...]] = {
    "decision": (("decision", "concerns"), ("decision", "replaces"), ("agendaitem", "agenda_item")),
    "agendaitem": (("decision", "work_item__decision"), ("agendaitem", "work_item__arose_from")),
    "workitem": (("decision", "decision"), ("agendaitem", "arose_from"), ("agendaitem", "agenda_item")),
    "meeting": (("meeting", "continued_as"),),
    **dict.fromkeys(
        ("condition", "callin", "confirmation", "planneddecision", "rectification"), (("decision", "decision"),)
    ),
    **dict.fromkeys(
        ("interest", "paper", "meetingaction", "override", "overrideproposal"), (("agendaitem", "agenda_item"),)
    ),
}
# What comes back in other rows, and brings its words along.
_MATTERS = ("decision", "agendaitem")
# What speaks of anything that was before its meeting.
_SPEAK_OF_THE_MEETING = ("agendaitem", "paper", "minutes", "meetingaction")


def by_kind(subjects: Iterable[str]) -> dict[str, list[int]]:
    """The numbers of the rows that the ledger calls so, by kind of row."""
    found: dict[str, list[int]] = {}
    for subject in subjects:
        kind, _, number = subject.partition(":")
        found.setdefault(kind, []).append(int(number))
    return found


def belongings(subjects: Collection[str]) -> dict[str, frozenset[str]]:
    """By row, itself, where it stands, such as `meeting:3`, and what it hangs on, however far."""
    above = _above(subjects)
    stand_in = _named(subjects, _STANDS_IN)
    return {subject: stand_in[subject] | _reached(subject, above) for subject in subjects}


def may_tell_of(subject: str) -> frozenset[str]:
    """What a row may repeat words of: what it belongs to, with the editions that this is about; what else was before the
    meeting on whose agenda or in whose minutes it stands; and every edition that the body whose meeting that is, or that
    wrote it, had before it, as minutes and actions do."""
    belongs = belongings([subject])[subject]
    near = by_kind(belongs)
    of_the_body = Q(body__meetings__in=near.get("meeting", ())) | Q(body__in=near.get("body", ()))
    had = _rows("Submission").filter(of_the_body).distinct()
    editions = had.values_list("passage__edition", "passage__edition__document")
    stand_in = _named(_matters(belongs), _STANDS_IN).values()
    about = (each for places in stand_in for each in places if not each.startswith("meeting:"))
    told = _told_at(near.get("meeting", ())) if _kind(subject) in _SPEAK_OF_THE_MEETING else ()
    return belongs.union(
        about, told, *({f"edition:{edition}", f"document:{document}"} for edition, document in editions)
    )


def editions_of(subjects: Collection[str]) -> dict[str, frozenset[int]]:
    """By row, the editions that it is about, by itself or by what it hangs on."""
    belong = belongings(subjects)
    stand_in = _named(_matters(each for belongs in belong.values() for each in belongs), _STANDS_IN)
    about = {row: belongs.union(*(stand_in.get(each, ()) for each in belongs)) for row, belongs in belong.items()}
    return {row: frozenset(by_kind(named).get("edition", ())) for row, named in about.items()}


def hanging_on(subjects: Iterable[str]) -> set[int]:
    """The decisions that hang on these rows, however far, and those of the rows that are decisions."""
    found = unseen = _matters(subjects)
    while unseen:
        numbers = by_kind(unseen)
        below = set()
        for kind in _MATTERS:
            hang = Q(pk__in=[])
            for name, way in _HANGS_ON[kind]:
                hang |= Q(**{f"{way}__in": numbers.get(name, [])})
            below |= {f"{kind}:{pk}" for pk in _rows(kind).filter(hang).values_list("pk", flat=True)}
        unseen = below - found
        found = found | unseen
    return set(by_kind(found).get("decision", ()))


def _matters(subjects: Iterable[str]) -> set[str]:
    return {each for each in subjects if _kind(each) in _MATTERS}


def _kind(subject: str) -> str:
    return subject.partition(":")[0]


def _told_at(meetings: Collection[int]) -> set[str]:
    """What was before these meetings, and those that went on with their agendas: each item, what it came from, and what was
    decided on it."""
    first = {f"meeting:{pk}" for pk in meetings}
    all_of_them = by_kind(_above(first)).get("meeting", ())
    items = {
        f"agendaitem:{pk}" for pk in _rows("AgendaItem").filter(meeting__in=all_of_them).values_list("pk", flat=True)
    }
    decided = _rows("Decision").filter(agenda_item__meeting__in=all_of_them).values_list("pk", flat=True)
    return set(_above(items | {f"decision:{pk}" for pk in decided}))


def _above(subjects: Iterable[str]) -> dict[str, frozenset[str]]:
    """What these rows hang on directly, and what that hangs on, and so on: by row."""
    found: dict[str, frozenset[str]] = {}
    unseen = set(subjects)
    while unseen:
        new = _named(unseen, _HANGS_ON)
        found |= new
        unseen = {each for above in new.values() for each in above} - found.keys()
    return found


def _reached(subject: str, above: dict[str, frozenset[str]]) -> frozenset[str]:
    found, unseen = {subject}, [subject]
    while unseen:
        new = above[unseen.pop()] - found
        found |= new
        unseen += new
    return frozenset(found)


def _named(subjects: Iterable[str], ways: dict[str, tuple[tuple[str, str], ...]]) -> dict[str, frozenset[str]]:
    """Where the ways lead from each of the rows, by row: one query for each kind."""
    found: dict[str, frozenset[str]] = dict.fromkeys(subjects, frozenset())
    for kind, numbers in by_kind(found).items():
        if kind in ways:
            paths = [path for _, path in ways[kind]]
            for row in _rows(kind).filter(pk__in=numbers).values("pk", *paths):
                found[f"{kind}:{row['pk']}"] = frozenset(_at_the_end(ways[kind], row))
    return found


def _at_the_end(ways: Iterable[tuple[str, str]], row: dict[str, Any]) -> Iterator[str]:
    for name, path in ways:
        if row[path] is not None:
            yield f"{name}:{row[path]}"


def _rows(kind: str) -> Any:
    return apps.get_model("governance", kind)._base_manager
