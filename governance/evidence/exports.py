"""The parts of a cover report that give a self-evaluation's changed ratings and a JSNA's findings."""

from collections.abc import Iterator

from governance.documents import judgements as sef_snapshot
from governance.evidence import changes
from governance.models import Edition, Pin
from governance.models.hiding.reader import is_field_withheld, redacted
from signpost.exports.outline import Paragraph, Part, Table, paragraphs


def describe_ratings(pin: Pin, shown: changes.ShownEvidence | None) -> Iterator[Part]:
    if shown is None or shown["previous_edition"] is None or is_field_withheld(pin, "html"):
        return
    previous = Edition.objects.get(pk=shown["previous_edition"])
    if previous.is_withheld:
        return
    judgements = [redacted(judgement) for judgement in sef_snapshot.read_snapshot(pin) or ()]
    ratings = changes.compare_ratings(judgements, previous, shown["previous_ratings"])
    if ratings is None:
        return
    yield Paragraph(ratings.sentence)
    if ratings.changes:
        rows = tuple((change.judgement.heading, change.text) for change in ratings.changes)
        yield Table("Ratings that went up or down", ("Criterion", "Change"), rows)


def describe_findings(shown: changes.ShownEvidence | None) -> Iterator[Part]:
    if shown is None:
        return
    for number, finding in enumerate(changes.list_shown_findings(shown), start=1):
        label = f"Finding {number}"
        if finding.is_invented:
            label += " (invented)"
        if finding.pk in shown["changed_findings"]:
            label += " (new or changed since the draft last went to a board)"
        yield Paragraph(finding.title, label)
        yield from paragraphs(finding.detail)
