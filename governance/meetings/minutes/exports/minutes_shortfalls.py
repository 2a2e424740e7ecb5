"""The procedural shortfalls section of the minutes."""

from collections import defaultdict
from collections.abc import Iterable, Iterator

from django.template.defaultfilters import pluralize
from django.utils.text import capfirst, get_text_list

from governance.decisions import selectors as decision_selectors
from governance.decisions import shortfalls
from governance.models import AgendaItem, Decision
from governance.models.hiding.reader import redacted
from governance.rules import exempt_information
from signpost.exports.outline import Paragraph, paragraphs

LABEL = "Procedural shortfall"


def list_sentences(decision: Decision, item: AgendaItem) -> list[str]:
    """Return the decision's shortfalls and then their reason, as the public may read them."""
    taken = redacted(decision.get_version_at(item.pk))
    return shortfalls.describe(taken, is_private=exempt_information.is_private_decision(decision))


def summarise_shortfalls(items: Iterable[AgendaItem]) -> Iterator[Paragraph]:
    """State each shortfall once, with the items that it affects and the reasons given."""
    cases: dict[str, list[tuple[str, str]]] = defaultdict(list)
    for item in items:
        for decision in decision_selectors.list_as_corrected(item.decisions.all()):
            if sentences := list_sentences(decision, item):
                reason = sentences.pop()
                cases[" ".join(sentences)].append((item.display_number, reason))
    for shortfall, reasons in cases.items():
        yield from _describe_shortfall(shortfall, reasons)


def _describe_shortfall(shortfall: str, reasons: list[tuple[str, str]]) -> Iterator[Paragraph]:
    label = f"{LABEL} ({_format_items(number for number, _ in reasons)})"
    by_reason = defaultdict(list)
    for number, reason in reasons:
        by_reason[reason].append(number)
    if len(by_reason) == 1:
        yield from paragraphs(" ".join([shortfall, *by_reason]), label=label)
        return
    yield Paragraph(shortfall, label)
    for reason, numbers in by_reason.items():
        yield from paragraphs(f"{capfirst(_format_items(numbers))} – {reason}")


def _format_items(numbers: Iterable[str]) -> str:
    distinct = list(dict.fromkeys(numbers))
    return f"item{pluralize(distinct)} {get_text_list([*distinct], 'and')}"
