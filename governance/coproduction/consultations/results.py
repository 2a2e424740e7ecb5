"""Count a consultation's comments and answers by group, without revealing small numbers."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass

from governance.coproduction.sections import section_headings
from governance.models import Consultation, ConsultationResponse, Respondent
from governance.models.hiding.small_counts import SMALLEST_PUBLIC_COUNT, is_small

Answer = ConsultationResponse.Answer


@dataclass(frozen=True, slots=True)
class CountTable:
    caption: str
    columns: Sequence[str]
    rows: Sequence[tuple[str, Sequence[str]]]


def count_comments_by_group(consultation: Consultation) -> CountTable | None:
    """Return None if nobody gave their group, or if every count would be suppressed."""
    counts = Counter(consultation.comments.counted().values_list("respondent", flat=True))
    groups = dict(Respondent.choices) | {"": "Did not say"}
    shown = suppress_small_counts([counts[group] for group in groups])
    if set(counts) <= {""} or not any(shown):
        return None
    cells = (["Not shown" if count is None else f"{count:,}"] for count in shown)
    return CountTable("Comments by group", ["Comments"], list(zip(groups.values(), cells, strict=True)))


def count_agreement(consultation: Consultation) -> list[CountTable]:
    """Return a table for each section that anyone answered."""
    counts: Counter[tuple[int, str, str]] = Counter()
    for respondent, answers in consultation.responses.values_list("respondent", "answers").iterator():
        counts.update((int(number), group, answer) for number, answer in answers.items() for group in (respondent, ""))
    answered = {number for number, _, _ in counts}
    groups = dict(Respondent.choices) | {"": "Everyone"}
    tables = []
    for number, heading in section_headings(consultation.pin).items():
        if number in answered:
            rows = [
                (groups[group], [round_count(counts[number, group, answer]) for answer in Answer]) for group in groups
            ]
            tables.append(CountTable(heading, [str(label) for label in Answer.labels], rows))
    return tables


def suppress_small_counts(counts: Sequence[int]) -> list[int | None]:
    """Replace counts from 1 to 4 with None, for a list whose exact total is public.

    The total gives away the sum of the hidden counts. So zeros and the next smallest counts are hidden too, until that
    sum is not small and could be shared out in more than one way.
    """
    if not any(map(is_small, counts)):
        return list(counts)
    for smallest_shown in sorted(count for count in counts if count >= SMALLEST_PUBLIC_COUNT):
        hidden = [count for count in counts if count < smallest_shown]
        if sum(hidden) >= SMALLEST_PUBLIC_COUNT and len(set(hidden)) > 1:
            return [None if count < smallest_shown else count for count in counts]
    return [None] * len(counts)


def round_count(count: int) -> str:
    """Round to the nearest 5. The same people answer each section, so exact counts for one would reveal another's."""
    if count < SMALLEST_PUBLIC_COUNT:
        return f"Under {SMALLEST_PUBLIC_COUNT}"
    return f"{round(count / SMALLEST_PUBLIC_COUNT) * SMALLEST_PUBLIC_COUNT:,}"
