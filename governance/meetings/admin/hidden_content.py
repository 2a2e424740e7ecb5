"""Check papers and submitted texts for hidden content, before an action makes them public."""

from collections.abc import Iterable, Iterator

from governance.core.files import snapshot_html
from governance.core.redaction.actions import on_other_agendas
from governance.documents.admin.hidden_content import limit_to_readers
from governance.meetings.packs.content import get_extension, list_files
from governance.meetings.packs.file_warnings import check_stored_file
from governance.models import CLOSED, AgendaItem, Edition, KeptFile, Paper, Pin, PinnedFile
from signpost.hidden_content.check import Finding


def check_papers(papers: Iterable[Paper]) -> Iterator[Finding]:
    for paper in papers:
        yield from limit_to_readers(paper, _check_stored(list_files(paper), f"in paper {paper.number}"))


def check_private_item(item: AgendaItem) -> Iterator[Finding]:
    """Check the papers issued for the item on any agenda. The others are checked when the clerk publishes them."""
    return _check_issued_papers([item, *on_other_agendas(item)])


def check_private_edition(edition: Edition) -> Iterator[Finding]:
    """Check the edition's locked versions, and the papers of its private items."""
    files = {}
    for pin in edition.pins.exclude(Pin.WORKING_COPY):
        for file in snapshot_html.list_attachments(pin):
            files[file.sha256] = file
    yield from limit_to_readers(edition, _check_stored(files.values(), "in the submitted text"))
    yield from _check_issued_papers(AgendaItem.objects.filter(submission__passage__edition=edition, access__in=CLOSED))


def _check_issued_papers(items: Iterable[AgendaItem]) -> Iterator[Finding]:
    papers = Paper.objects.filter(agenda_item__in=items, published_at__isnull=False, file__isnull=False)
    return check_papers(papers.order_by("pk"))


def _check_stored(files: Iterable[KeptFile | PinnedFile], place: str) -> Iterator[Finding | None]:
    for file in files:
        yield check_stored_file(get_extension(file), file.sha256, label=f"“{file.name}” {place}")
