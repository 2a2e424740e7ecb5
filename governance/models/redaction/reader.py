"""The record as the public reads it: notices in the place of what is withheld or erased, and in the place of the same
words wherever a row of the same meeting or edition repeats them. A public request reads every row so, however it was
fetched (`as_the_public`); the admin reads what is held."""

import json
import re
import unicodedata
from collections.abc import Callable, Collection, Iterable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass, field
from functools import cached_property, lru_cache
from typing import Any

from django.apps import apps
from django.db.models import CharField, Model, Q, TextField
from django.db.models.query import ModelIterable
from django.utils.text import slugify

from governance.models.redaction.boilerplate import is_stock
from governance.models.redaction.cache import while_unchanged
from governance.models.redaction.related_rows import belongings, by_kind, editions_of, may_tell_of

# By model, the columns with people's words that anyone may read; withholding all of a row withholds these. Every other
# text of the record is in NEVER_PUBLIC or NO_WORDS: a test walks the models.
WORDS: dict[str, tuple[str, ...]] = {
    "decision": (
        "title",
        "wording",
        "reasons",
        "alternatives",
        "shortfall_reason",
        "conflicts",
        "dispensations",
        "closed_reason",
        "public_title",
        "public_wording",
        "authority",
        "urgency_agreed_by",
        "source",
    ),
    "pin": ("title", "html"),
    "document": ("title", "summary", "slug"),
    "edition": ("title", "source", "excerpt", "slug"),
    "passage": ("assumption", "change_reason"),
    "meeting": ("place", "source", "short_notice_reason"),
    "agendaitem": (
        "title",
        "presented_by",
        "recommendation",
        "urgent_reason",
        "closed_reason",
        "exclusion_resolution",
        "public_title",
        "public_summary",
    ),
    "interest": ("nature", "dispensation"),
    "paper": ("title",),
    "minutes": ("text", "correction"),
    "meetingaction": ("text", "answer", "progress", "owner_title"),
    "condition": ("text", "evidence", "owner_title"),
    "callin": ("grounds", "answer"),
    "planneddecision": (
        "title",
        "about",
        "urgency_reason",
        "urgency_agreed_by",
        "private_reason",
        "consulted",
        "contact",
    ),
    "implication": ("text", "none_needed_because", "signed_off_by_post"),
    "rectification": ("note",),
    "terms": ("clause",),
    "body": ("about", "how_to_attend"),
    "keptfile": ("name",),
    "pinnedfile": ("name",),
}
# A membership is withheld by its name: the public then reads the seat alone.
NAMES = "membership"

# Texts that no public page, file or feed is made of, and why.
NEVER_PUBLIC: dict[str, dict[str, str]] = {
    "person": {"name": "read as a seat’s public form alone", "organisation": "shown to officers"},
    "membership": {"post_title": "read as a seat’s public form alone"},
    "pin": {"content": "the readable text is what is shown", "manifest": "names of files, compared and not shown"},
    "submission": {"closed_reason": "read as its item’s", "public_title": "read as its item’s"},
    "workitem": {"title": "public once it is an item of an agenda", "note": "for the clerk"},
    "override": {"reason": "the public reads that there was one"},
    "overrideproposal": {"reason": "the public reads that there was one, once it is agreed"},
    "withholding": {"note": "for the monitoring officer"},
    "erasurerequest": {"reason": "for the two officers", "answer": "for the two officers"},
    "legalhold": {"reason": "for the officers"},
    "route": {"name": "for officers", "assumption": "read from the passage, which has a copy"},
    "retentionrule": {"name": "a class of record", "authority": "a law or a schedule"},
    "implicationtype": {"name": "a word of the council’s list"},
    "body": {
        "name": "what the body is called: its clerk changes it",
        "slug": "made of what the body is called",
    },
}
# The column of an address, which is made of a title: it goes where the title goes.
ADDRESS = "slug"
# Short codes, days as a source states them, and digests: nobody’s words.
NO_WORDS = frozenset(
    {
        *("code", "record_class", "subject", "part", "media_type", "sha256", "secret_sha256"),
        *("sheet_sha256", "fingerprint"),
        *("date_stated", "period", "minute_number", "official_record_url"),
        *("at", "actor", "action", "payload_digest", "previous", "hash", "salt", "canonical"),
    }
)

# Figures and sentences that the record itself computes; a withheld name may stand in them.
COMPUTED = {"decision": ("quorum",)}
# What is said of a document may stand in each of its editions; what one edition says, another may say as well.
_OF_THE_DOCUMENT = ("document", "planneddecision", "agendaitem")
_OF_THE_EDITION = ("edition", "pin")
# The title of a text is theirs; every other row repeats it.
_SAY_THEIR_TITLE = ("document", *_OF_THE_EDITION)
# Shorter words than these say too little to be looked for elsewhere; a paragraph of a text, than these.
_SHORTEST, _SHORTEST_NAME, _SHORTEST_PARAGRAPH = 8, 5, 24

# What stands in the database where words were.
ERASED = "[erased]"


# Which are typed one for the other.
_ALIKE = {
    **dict.fromkeys("‘’ʼ`´", "'"),
    **dict.fromkeys("“”", '"'),
    **dict.fromkeys("‐‑‒–—−", "-"),
    **dict.fromkeys("\u00ad\u200b\u200c\u200d\u2060\ufeff", ""),  # take no room
}
# What marks up a text. Around a block there is a space; every other mark may stand in the middle of a word. What a mark says
# beside its name, such as the address of a link, is read after the text.
_BLOCK = (
    "address|article|aside|blockquote|br|caption|dd|div|dl|dt|figcaption|figure|footer|h[1-6]|header|hr|li|main|nav|ol|p|pre|"
    "section|table|tbody|td|tfoot|th|thead|tr|ul"
)
_MARK = re.compile(rf"</?(?:({_BLOCK})|[a-z][a-z0-9-]*)(\s[^<>]*)?/?>")
# A space or several, also as HTML and JSON write them; and the characters that HTML writes otherwise.
_SPACES = r"(?:\s|&nbsp;|\\[nrt])+"
_ESCAPED = {"&amp;": "&", "&lt;": "<", "&gt;": ">", "&quot;": '"', "&#39;": "'", "&#x27;": "'"}
_WRITTEN = re.compile("|".join([r"&nbsp;|\\[nrt]", *_ESCAPED]))
_IS_ALIKE = re.compile(f"[{''.join(_ALIKE)}]")
# No accent that is a character of its own comes before these (Unicode, Combining Diacritical Marks).
_MAY_BE_AN_ACCENT = re.compile("[\u0300-\U0010ffff]")
_SPACE_OR_CHARACTER = re.compile("|".join([_SPACES, *_ESCAPED, "."]), re.DOTALL)


def plainly(text: str) -> str:
    """The text for comparing: small letters without marks and accents, one sort of space, apostrophe and hyphen."""
    return _in_plain_letters(_unmarked(text))


def _in_plain_letters(text: str) -> str:
    text = _alike(_with_single_spaces(text))
    if not text.isascii():
        text = _alike(_MAY_BE_AN_ACCENT.sub(_unless_an_accent, unicodedata.normalize("NFKD", text)))
    return text.casefold()


# What stands before the first word of a sentence, a line, a point of a list or a paragraph.
_A_BEGINNING = re.compile(r"(?:\n(?:- |#+ )?|[.!?:]\s|<(?:p|li|td|h\d)>)\s*\Z")
_AS_FAR_BACK = 8
# What stands after the last word of one.
_AN_END = re.compile(r"\s*(?:\Z|\n|</(?:p|li|td|h\d)>)|(?<=[.!?])\s")

# Every text of the record is read so when words are erased, so each step is one that Python takes in C.


def _unmarked(text: str, block: str = " ") -> str:
    return _apart(text, block)[0]


def _apart(text: str, block: str = " ") -> tuple[str, str]:
    """The text without its marks, and what these say."""
    if "<" not in text:
        return text, ""
    parts = _MARK.split(text)  # the text up to a mark, the block that it marks, what else it says; and so on
    said = "<".join(["", *filter(None, parts[2::3])])
    parts[1::3] = [block if each else "" for each in parts[1::3]]
    parts[2::3] = [""] * len(parts[2::3])
    return "".join(parts), said


def _typed_at(text: str) -> list[int | None]:
    """Where in the text each character of the same is typed; None for what stands between its parts."""
    between: list[int | None] = []
    said: list[int | None] = []
    end = 0
    for mark in _MARK.finditer(text):
        between += [*range(end, mark.start()), *([None] if mark[1] else [])]
        said += [None, *range(*mark.span(2))] if mark[2] else []
        end = mark.end()
    return [*between, *range(end, len(text)), *said]


def _with_single_spaces(text: str) -> str:
    if "&" in text or "\\" in text:
        text = _WRITTEN.sub(lambda found: _ESCAPED.get(found[0], " "), text)
    start, end = (" " if edge.isspace() else "" for edge in (text[:1], text[-1:]))
    inside = " ".join(text.split())
    return f"{start}{inside}{end}" if inside else start


def _alike(text: str) -> str:
    return _IS_ALIKE.sub(lambda found: _ALIKE[found[0]], text)


def _unless_an_accent(found: re.Match[str]) -> str:
    return "" if unicodedata.combining(found[0]) else found[0]


@lru_cache(maxsize=4096)
def _plain(character: str) -> str:
    """The same of one character, or of one space however it is written: to know where in a text something stands."""
    return _in_plain_letters(character)


@lru_cache(maxsize=32)
def searched(text: str) -> str:
    """The text in which words are looked for, made once: it is compared with all that is withheld."""
    return _in_plain_letters("".join(_apart(text)))


@dataclass(frozen=True, slots=True)
class Copy:
    """Words that are not read, wherever a row that belongs to one of `within` repeats them (anywhere, when empty),
    however they are typed there."""

    said: str
    notice: str
    within: frozenset[str]
    plain: str = field(init=False)
    words: re.Pattern[str] = field(init=False)
    address: str = field(init=False)

    def __post_init__(self) -> None:
        """As whole words."""
        object.__setattr__(self, "address", slugify(self.said))
        plain = plainly(self.said).strip()
        object.__setattr__(self, "plain", plain)
        start, end = (r"\b" if each.isalnum() else "" for each in (plain[0], plain[-1]))
        object.__setattr__(self, "words", re.compile(f"{start}{re.escape(plain)}{end}"))

    def is_in(self, text: str) -> bool:
        """Whether a text repeats the words, wherever it stands."""
        read = searched(text)
        return self.plain in read and bool(self.words.search(read))

    def is_repeated_in(self, text: str, belongs: Callable[[], frozenset[str]]) -> bool:
        """Whether the text of a row repeats the words where they are not read; what the row belongs to is asked only
        when it must be known."""
        return self.is_in(text) and (not self.within or bool(self.within & belongs()))

    def is_named_in(self, address: str, belongs: Callable[[], frozenset[str]]) -> bool:
        """Whether an address is made of the words."""
        is_part = says_something(self.address) and f"-{self.address}-" in f"-{address}-"
        return is_part and (not self.within or bool(self.within & belongs()))

    def taken_out_of(self, text: str) -> str:
        """The text with the notice where it repeats the words, with a capital where a sentence or a line begins; a notice that
        is a sentence stands in brackets within another. What marks the text up stays."""
        typed = list(text)
        for places in self._places(text):
            first, last = places[0], places[-1]
            before = ("\n" if first <= _AS_FAR_BACK else "") + text[max(0, first - _AS_FAR_BACK) : first]
            begins = _A_BEGINNING.search(before)
            is_within = self.notice.endswith(".") and not (begins and _AN_END.match(text, last + 1))
            notice = f"[{self.notice[:-1]}]" if is_within else self.notice
            for place in places:
                typed[place] = ""
            typed[first] = notice[:1].upper() + notice[1:] if begins else notice
        return "".join(typed)

    def typed_in(self, text: str) -> list[str]:
        """The words as they are typed in a text, letter by letter, wherever it repeats them."""
        places = self._places(text) if self.is_in(text) else ()
        return [text[each[0] : each[-1] + 1] for each in places]

    def _places(self, text: str) -> Iterator[list[int]]:
        """The places of the letters, each time that a text repeats the words."""
        came_from: list[int] = []
        ends = [0]
        for number, each in enumerate(_SPACE_OR_CHARACTER.findall("".join(_apart(text)))):
            came_from += [number] * len(_plain(each))
            ends.append(ends[-1] + len(each))
        came_from.append(len(ends) - 1)
        typed_at = _typed_at(text)
        for found in self.words.finditer(searched(text)):
            # With the accents of the last letter.
            last = max(came_from[found.end() - 1] + 1, came_from[found.end()])
            places = typed_at[ends[came_from[found.start()]] : ends[last]]
            yield [place for place in places if place is not None]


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


class Reading:
    """One reader: asks once what is hidden, and hides it in every row that is read."""

    @cached_property
    def hidden(self) -> Hidden:
        with as_held():
            return _withheld_from_all()

    def redact(self, row: Any) -> Any:
        """The row with notices in the place of what is withheld. It is no longer fit to be saved."""
        if row.__dict__.get("_read_as") is self or not self.hidden:
            return row
        row._read_as = self
        kind = str(row._meta.model_name)
        subject = f"{kind}:{row.pk}"
        parts = self.hidden.parts.get(subject, {})
        row.is_withheld = "" in parts
        for column in WORDS.get(kind, ()):
            if (text := row.__dict__.get(column)) and (read := self._read(row, subject, column, text)) != text:
                put(row, column, read)
        for column in COMPUTED.get(kind, ()):
            if text := json.dumps(row.__dict__.get(column), ensure_ascii=False):
                read = self._without_copies(row, text)
                if read != text:
                    put(row, column, json.loads(read))
        return row

    def address(self, row: Any) -> str:
        """The address of a row: what it is made of, or a neutral one where that says what is withheld."""
        slug, parts = str(held(row, ADDRESS)), self.hidden.parts.get(f"{row._meta.model_name}:{row.pk}", {})
        is_withheld = any(part in parts for part in ("", "title", ADDRESS))
        is_withheld = is_withheld or any(each.is_named_in(slug, lambda: _tells_of(row)) for each in self.hidden.copies)
        return neutral_address(row) if is_withheld and says_something(slug) else slug

    def _read(self, row: Any, subject: str, column: str, text: str) -> str:
        if column == ADDRESS:
            # What is neutral for who reads already stays so: that nothing is withheld of it opens nothing.
            address = self.address(row)
            return text if address == held(row, ADDRESS) else address
        parts = self.hidden.parts.get(subject, {})
        notice = parts.get(column) or parts.get("")
        if subject in self.hidden.erased:
            text = text.replace(ERASED, self.hidden.erased[subject])
            if row.__dict__[column] == ERASED:
                return _marked_up(column, text)
        if notice:
            return _marked_up(column, notice)
        return self._without_copies(row, text)

    def _without_copies(self, row: Any, text: str) -> str:
        for each in self.hidden.copies:
            if each.is_repeated_in(text, lambda: _tells_of(row)):
                text = each.taken_out_of(text)
        return text


def neutral_address(row: Any) -> str:
    """An address that is made of no words: `document-3`."""
    return f"{row._meta.model_name}-{row.pk}"


def says_something(address: str) -> bool:
    """Whether an address is made of words: one of figures alone, such as `2022-2025`, names nobody."""
    return any(each.isalpha() for each in address)


def _marked_up(column: str, notice: str) -> str:
    return f"<p>{notice}</p>" if column == "html" else notice


_reader: ContextVar[Reading | None] = ContextVar("governance_reader", default=None)
# Who reads in the admin, by right of a body (readers.py).
_officer: ContextVar[Any] = ContextVar("governance_officer", default=None)


def put(row: Any, column: str, read: Any) -> None:
    """What is read in a column, in the place of what is held there."""
    row.__dict__.setdefault("_held", {}).setdefault(column, row.__dict__[column])
    setattr(row, column, read)


@contextmanager
def as_officer(reading: Any) -> Iterator[None]:
    """Every row of the record that is loaded in here is as that officer may read it."""
    before = _officer.set(reading)
    try:
        yield
    finally:
        _officer.reset(before)


def officer() -> Any:
    """Who reads in the admin now; None outside it."""
    return _officer.get()


def keeps_back(subject: str, text: str = "") -> str:
    """What stands in the place of what is entered of a subject, or of a text about it, for whoever reads now; empty when
    they read it."""
    officer = _officer.get()
    return officer.keeps_back(subject, text) if officer else ""


def kept_back(kind: str) -> Q:
    """The rows of a kind of which whoever reads now does not read all."""
    officer = _officer.get()
    return officer.kept_back(kind) if officer else Q(pk__in=[])


@contextmanager
def as_the_public(reading: Reading | None = None) -> Iterator[Reading]:
    """Every row of the record that is loaded in here is as the public reads it."""
    reading = reading or _reader.get() or Reading()
    before = _reader.set(reading)
    try:
        yield reading
    finally:
        _reader.reset(before)


@contextmanager
def as_held() -> Iterator[None]:
    """Rows are as the record holds them, also within a public request: for who acts on them."""
    before, officer = _reader.set(None), _officer.set(None)
    try:
        yield
    finally:
        _reader.reset(before)
        _officer.reset(officer)


def as_read(row: Any) -> Any:
    """The row for whoever reads now."""
    reading = _reader.get() or _officer.get()
    return reading.redact(row) if reading else row


def held(row: Any, column: str) -> Any:
    """What the record holds in a column, whoever reads."""
    kept = row.__dict__.get("_held", {})
    return kept[column] if column in kept else getattr(row, column)


def redacted(row: Any, reading: Reading | None = None) -> Any:
    """The row, and what was loaded with it, as the public reads it."""
    reading = reading or _reader.get() or Reading()
    if not reading.hidden:
        return row
    reading.redact(row)
    for related in row._state.fields_cache.values():
        if (
            hasattr(related, "_state")
            and hasattr(related, "is_withheld")
            and related.__dict__.get("_read_as") != reading
        ):
            redacted(related, reading)
    return row


def hides(file: Any) -> bool:
    """Whether a file is withheld: by itself, with the pin or the paper that it belongs to, or as another copy of the
    same bytes."""
    reading = _reader.get() or Reading()
    return file.sha256 in reading.hidden.files


class RedactedIterable(ModelIterable):
    """The rows of a queryset as the public reads them, whoever fetches them."""

    def __iter__(self) -> Iterator[Any]:
        reading = _reader.get() or Reading()
        for row in super().__iter__():
            yield redacted(row, reading)


def texts(model: type[Model]) -> tuple[str, ...]:
    """The columns of a model of the record in which somebody's words may stand."""
    return tuple(
        field.name
        for field in model._meta.concrete_fields
        if isinstance(field, CharField | TextField) and not field.choices and field.name not in NO_WORDS
    )


# What is withheld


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
def _withheld_from_all() -> Hidden:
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


def without(value: Any, copies: Iterable[Copy]) -> Any:
    """Something that JSON can hold, with the notice of each of the copies where it repeats its words."""

    def read(text: str) -> str:
        for each in copies:
            text = each.taken_out_of(text) if each.is_in(text) else text
        return text

    return with_texts(value, read)


def with_texts(value: Any, read: Callable[[str], str]) -> Any:
    """Something that JSON can hold, with each text in it as it is to be `read`."""
    match value:
        case str():
            return read(value)
        case list():
            return [with_texts(each, read) for each in value]
        case dict():
            return {name: with_texts(each, read) for name, each in value.items()}
    return value


def copies_of(
    words: str,
    *,
    notice: str,
    within: frozenset[str] = frozenset(),
    is_name: bool = False,
    is_text: bool = False,
    titles: Collection[str] = (),
) -> Iterator[Copy]:
    """Each paragraph of the words that is known again, the longest first: it is long enough, and has a word of its own beside
    what any decision may say and the `titles` of a text. A name is one whatever words it is made of."""
    shortest = _SHORTEST_PARAGRAPH if is_text else _SHORTEST_NAME if is_name else _SHORTEST
    lines = {line.strip() for line in (_unmarked(words, block="\n") if is_text else words).splitlines()}
    for line in sorted({words.strip(), *lines} if not is_text else lines, key=len, reverse=True):
        if len(line) < shortest or line == ERASED or not (plain := plainly(line).strip()):
            continue
        if is_name or not is_stock(plain, titles):
            yield Copy(line, notice, within)


def _tells_of(row: Any) -> frozenset[str]:
    """The same of a row that is read; asked when it holds withheld words, and once."""
    if "_tells_of" not in row.__dict__:
        row._tells_of = may_tell_of(f"{row._meta.model_name}:{row.pk}")
    return row._tells_of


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
