"""Queries that collect the rows, text and files that are currently withheld or erased."""

from collections.abc import Callable, Collection, Iterable, Iterator
from dataclasses import dataclass, field
from typing import Any

from django.apps import apps
from django.db.models import Q

from governance.models.redaction.cache import while_unchanged
from governance.models.redaction.columns import ADDRESS, NAMES, WORDS
from governance.models.redaction.matching import Copy, copies_of, plainly, says_something
from governance.models.redaction.related_rows import belongings, by_kind, editions_of, may_tell_of

# What is said of a document may stand in each of its editions; what one edition says, another may say as well.
_OF_THE_DOCUMENT = ("document", "planneddecision", "agendaitem")
_OF_THE_EDITION = ("edition", "pin")
# The title of a text is theirs; every other row repeats it.
_SAY_THEIR_TITLE = ("document", *_OF_THE_EDITION)


@dataclass(frozen=True, slots=True)
class Hidden:
    """What the public does not read: by subject, the parts with the notice in place of each; the words themselves;
    the files by what they hold; and what was erased."""

    parts: dict[str, dict[str, str]] = field(default_factory=dict)
    copies: tuple[Copy, ...] = ()
    files: frozenset[str] = frozenset()
    erased: dict[str, str] = field(default_factory=dict)

    def __bool__(self) -> bool:
        return bool(self.parts or self.erased)

    def repeated(self, text: str, subject: str) -> Copy | None:
        """The withheld words that a text about `subject` repeats, where it does."""
        return next((each for each in self.copies if each.is_repeated_in(text, lambda: may_tell_of(subject))), None)


def withheld(read: Callable[[Collection[str]], Collection[str]] = lambda subjects: ()) -> Hidden:
    """What is withheld or erased now, or was open before it was private, but for what whoever reads is told `read` of those
    subjects. Asks once, and once for each kind of row of which something is withheld."""
    parts = withheld_parts()
    for subject in read(list(parts)):
        del parts[subject]
    receipts = _model("Erasure")._base_manager.select_related("request").order_by("pk")
    erased = {each.subject: each.notice for each in receipts}
    copies = tuple(copy for kind, rows in by_kind(parts).items() for copy in _copies(kind, rows, parts))
    return Hidden(parts, copies, frozenset(_files(parts)), erased)


def withheld_parts() -> dict[str, dict[str, str]]:
    """By row, its parts that are withheld now, or were open before it was private, with the notice in place of each."""
    parts = {f"decision:{pk}": dict(said) for pk, said in _model("Decision").objects.made_private().items()}
    for each in _model("Withholding")._base_manager.filter(lifted_at__isnull=True):
        parts.setdefault(each.subject, {})[each.part] = each.notice
    _withhold_their_texts(parts)
    return parts


def _withhold_their_texts(parts: dict[str, dict[str, str]]) -> None:
    """An edition that is withheld whole is so with every text that was pinned of it, and the files of these."""
    whole = {pk: parts[f"edition:{pk}"].get("") for pk in by_kind(parts).get("edition", ())}
    if pks := [pk for pk, notice in whole.items() if notice]:
        for pin, edition in _model("Pin")._base_manager.filter(edition__in=pks).values_list("pk", "edition"):
            parts.setdefault(f"pin:{pin}", {}).setdefault("", str(whole[edition]))


@while_unchanged
def withheld_from_all() -> Hidden:
    return withheld()


def _model(name: str) -> Any:
    return apps.get_model("governance", name)


def _copies(kind: str, numbers: list[int], parts: dict[str, dict[str, str]]) -> Iterator[Copy]:
    """The words of the withheld parts, to be found where they are repeated."""
    if kind == NAMES:
        seats = _model(kind)._base_manager.filter(pk__in=numbers)
        for seat in seats.values("person__name", "seat"):
            notice = _model(kind)(seat=seat["seat"]).seat_alone
            yield from copies_of(seat["person__name"], notice=notice, is_name=True)
        return
    subjects = [f"{kind}:{number}" for number in numbers]
    within, titles = scopes(subjects), titles_of_open_texts(subjects, parts)
    for row in _model(kind)._base_manager.filter(pk__in=numbers).values("pk", *WORDS[kind]):
        subject = f"{kind}:{row['pk']}"
        hidden = parts[subject]
        for column in WORDS[kind]:
            if column == ADDRESS and not says_something(row[column]):
                continue
            if notice := hidden.get(column) or hidden.get(""):
                yield from copies_of(
                    row[column],
                    notice=notice,
                    within=within[subject],
                    is_text=column == "html",
                    titles=titles[subject],
                )


def titles_of_open_texts(subjects: Collection[str], parts: dict[str, dict[str, str]]) -> dict[str, frozenset[str]]:
    """By row, in plain letters, what the texts that it is about are called, while anyone may read that and it is none of the
    withheld `parts`. These are words of the text, also where an item or a decision says them."""
    about = {
        row: found for row, found in editions_of(subjects).items() if row.partition(":")[0] not in _SAY_THEIR_TITLE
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
    called: dict[int, set[str]] = {}
    for pk, *titles in editions.values_list("pk", "title", "document__title", "pins__title"):
        called.setdefault(pk, set()).update(plainly(title).strip() for title in titles if title)
    return {row: frozenset().union(*(called.get(pk, ()) for pk in about.get(row, ()))) for row in subjects}


def scopes(subjects: Collection[str]) -> dict[str, frozenset[str]]:
    """By row, what its words may be repeated in, such as `meeting:3`."""
    return {subject: _scope(subject.partition(":")[0], belongs) for subject, belongs in belongings(subjects).items()}


def _scope(kind: str, belongs: Iterable[str]) -> frozenset[str]:
    if kind in _OF_THE_EDITION:
        return frozenset(each for each in belongs if each.startswith("edition:"))
    return frozenset(each for each in belongs if kind in _OF_THE_DOCUMENT or not each.startswith("document:"))


def _files(parts: dict[str, dict[str, str]]) -> Iterator[str]:
    """The SHA-256 of every file that is withheld, by itself or with what it belongs to."""
    owners = (("keptfile", "KeptFile", "pk"), ("paper", "KeptFile", "papers"), ("pinnedfile", "PinnedFile", "pk"))
    hidden = by_kind(parts)
    for kind, model, path in (*owners, ("pin", "PinnedFile", "pin")):
        if kind in hidden:
            yield from (
                _model(model)._base_manager.filter(**{f"{path}__in": hidden[kind]}).values_list("sha256", flat=True)
            )
