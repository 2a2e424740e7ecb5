"""Compare two versions of a text by paragraph and by word.

A body is shown the changes since its own last decision, not since the last draft.
"""

from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass
from difflib import SequenceMatcher
from enum import Enum

from bs4 import BeautifulSoup
from django.db.models import Q
from django.template.defaultfilters import pluralize

from governance.documents import approval_status, snapshot_format
from governance.models import Body, Decision, Pin, PlanYear
from governance.models.decisions.decision import DecisionQuerySet
from governance.models.redaction.reader import is_field_withheld
from governance.states import Outcome
from signpost.text.word_diff import diff_words

# Elements that count as one paragraph.
_PARAGRAPH_TAGS = ("h2", "h3", "h4", "p", "li", "blockquote", "caption", "tr", "figcaption", "summary")
# Two paragraphs at least this similar are shown as one changed paragraph.
_SIMILARITY_THRESHOLD = 0.6


class Change(Enum):
    SAME = "same"
    ADDED = "added"
    REMOVED = "removed"
    CHANGED = "changed"


_CHANGES = {"same": Change.SAME, "gone": Change.REMOVED, "new": Change.ADDED}


@dataclass(frozen=True, slots=True)
class Words:
    """A run of words that is unchanged, added or removed."""

    text: str
    change: Change


@dataclass(frozen=True, slots=True)
class Paragraph:
    """A paragraph of the diff. A changed one holds both the removed and the added words."""

    change: Change
    words: tuple[Words, ...]

    @property
    def before(self) -> str:
        """The old text. Empty for an added paragraph."""
        return " ".join(run.text for run in self.words if run.change != Change.ADDED)

    @property
    def after(self) -> str:
        """The new text. Empty for a removed paragraph."""
        return " ".join(run.text for run in self.words if run.change != Change.REMOVED)

    @property
    def text(self) -> str:
        """The new text, or the old text of a removed paragraph."""
        parts = [run.text for run in self.words if self.change == Change.REMOVED or run.change != Change.REMOVED]
        return " ".join(parts)


@dataclass(frozen=True, slots=True)
class Difference:
    """The diff between two snapshots. `since` is the decision on the first, if any."""

    before: Pin
    after: Pin
    since: Decision | None
    paragraphs: tuple[Paragraph, ...]

    @property
    def changed(self) -> list[Paragraph]:
        return [paragraph for paragraph in self.paragraphs if paragraph.change != Change.SAME]

    @property
    def is_withheld(self) -> bool:
        """Whether a version is redacted, which leaves nothing to compare."""
        return not self.paragraphs

    @property
    def is_none(self) -> bool:
        return not self.changed and snapshot_format.is_same_snapshot(self.before, self.after)

    @property
    def sentence(self) -> str:
        """A one-sentence summary of the diff."""
        if self.is_none:
            return "Nothing changed."
        if self.is_withheld:
            return "The changes cannot be shown, because a version has been withheld."
        if not self.changed:
            return "The wording is the same, but a file or the layout changed."
        return f"{len(self.changed)} paragraph{pluralize(self.changed)} changed."


def between(before: Pin, after: Pin, *, since: Decision | None = None) -> Difference:
    """Return the diff between two snapshots."""
    if is_field_withheld(before, "html") or is_field_withheld(after, "html"):
        return Difference(before, after, since, ())
    old, new = ([pin.title, *extract_paragraphs(pin.html)] for pin in (before, after))
    return Difference(before, after, since, between_lines(old, new))


def since_own_decision(body: Body, pin: Pin) -> Difference | None:
    """Return the diff since the body's last settled decision on this edition, or None if there is none."""
    return since_last(Decision.objects.confirmed_or_imported().filter(body=body), pin)


def since_last(decisions: DecisionQuerySet, pin: Pin) -> Difference | None:
    """Return the diff since the last of `decisions` on this edition, or None if there is none.

    A deferral expresses no view on the text, so it is used only if there is no other decision. For a revised plan,
    decisions on its earlier approved editions count too.
    """
    original = PlanYear.objects.filter(edition=pin.edition_id).values("original")
    earlier = PlanYear.objects.filter(
        Q(pk__in=original) | Q(original__in=original),
        edition__lt=pin.edition_id,
        edition__state__in=approval_status.BEGUN,
    )
    on_text = Q(pin__edition=pin.edition_id) | Q(pin__edition__in=earlier.values("edition"))
    made = (
        decisions.exclude_voided().filter(on_text).select_related("pin").order_by("-pin__edition_id", "-pin_id", "-pk")
    )
    last = made.exclude(outcome=Outcome.DEFERRED).first() or made.first()
    return between(last.pin, pin, since=last) if last and last.pin else None


def between_lines(before: list[str], after: list[str]) -> tuple[Paragraph, ...]:
    """Return the diff between two lists of paragraphs."""
    return tuple(_diff_paragraphs(before, after))


def words_between(before: str, after: str) -> tuple[Words, ...]:
    """Return the word diff between two short texts, ignoring changes of spacing."""
    old = " ".join(before.split())
    new = " ".join(after.split())
    return tuple(Words(text.strip(), _CHANGES[kind]) for kind, text in diff_words(old, new))


def extract_paragraphs(html: str) -> list[str]:
    """Return the text of each paragraph, list item and table row."""
    soup = BeautifulSoup(html, "html.parser")
    for struck in soup.find_all("s"):
        struck.append(" (struck out)")
    paragraphs = []
    # Innermost first, so that a list item is left with its own text and not that of a list inside it.
    for element in reversed([each for each in soup.find_all(_PARAGRAPH_TAGS) if not each.find_parent("tr")]):
        if text := " ".join(element.get_text(" ").split()):
            # The hash shows that an image was replaced even when its alt text is the same.
            image = element.select_one("[data-image]")
            paragraphs.append(f"{text} (file {image['data-image'][:8]})" if image else text)
        element.clear()
    return paragraphs[::-1]


def _diff_paragraphs(before: list[str], after: list[str]) -> Iterator[Paragraph]:
    matcher = SequenceMatcher(a=before, b=after, autojunk=False)
    for tag, old_from, old_to, new_from, new_to in matcher.get_opcodes():
        if tag == "equal":
            yield from (_make_paragraph(text, Change.SAME) for text in after[new_from:new_to])
        else:
            yield from _diff_replaced(before[old_from:old_to], after[new_from:new_to])


def _diff_replaced(old: list[str], new: list[str]) -> Iterator[Paragraph]:
    """Pair similar paragraphs as changed, and yield the rest as added or removed."""
    unmatched = list(old)
    words = {text: Counter(text.split()) for text in (*old, *new)}
    for text in new:
        candidates = (each for each in unmatched if _shares_enough_words(words[each], words[text]))
        similar = next((each for each in candidates if _similarity(each, text) >= _SIMILARITY_THRESHOLD), None)
        if similar is None:
            yield _make_paragraph(text, Change.ADDED)
            continue
        index = unmatched.index(similar)
        yield from (_make_paragraph(old_text, Change.REMOVED) for old_text in unmatched[:index])
        yield Paragraph(Change.CHANGED, words_between(similar, text))
        unmatched = unmatched[index + 1 :]
    yield from (_make_paragraph(old_text, Change.REMOVED) for old_text in unmatched)


def _shares_enough_words(old: Counter[str], new: Counter[str]) -> bool:
    """Rule out most pairs quickly. When a long text is replaced, each paragraph is compared with every other."""
    shared = sum(min(old[word], new[word]) for word in old.keys() & new.keys())
    return shared >= _SIMILARITY_THRESHOLD * min(old.total(), new.total())


def _similarity(old: str, new: str) -> float:
    """Return the fraction of the shorter paragraph's words that appear in the other, in order."""
    before, after = old.split(), new.split()
    blocks = SequenceMatcher(a=before, b=after, autojunk=False).get_matching_blocks()
    return sum(block.size for block in blocks) / (min(len(before), len(after)) or 1)


def _make_paragraph(text: str, change: Change) -> Paragraph:
    return Paragraph(change, (Words(text, change),))
