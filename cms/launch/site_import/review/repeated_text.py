"""An import's list of repeated text, and the editor's answers about it."""

from collections.abc import Iterator, Mapping
from dataclasses import asdict

from django.db import transaction

from cms.launch.site_import import reading, selectors
from cms.launch.site_import.extraction.content import read_candidates
from cms.launch.site_import.extraction.repeats import Candidate, Repeat, list_repeats
from cms.launch.site_import.progress import Progress
from cms.models import SiteImport


def update_list(site_import: SiteImport, progress: Progress) -> None:
    """Compare the stored pages, and follow other imports, because a page imported alone has nothing to compare."""
    answers: dict[str, bool] = {}
    for other in SiteImport.objects.exclude(pk=site_import.pk).order_by("pk"):
        answers |= dict.fromkeys(other.dropped_keys, True)
        answers |= other.drop_answers
    answers |= site_import.drop_answers
    repeats = list_repeats(_read_pages(site_import, progress), answered=answers)
    site_import.repeated_text = [asdict(repeat) for repeat in repeats]
    site_import.drop_answers = answers
    site_import.save(update_fields=["repeated_text", "drop_answers"])


@transaction.atomic
def save_answers(site_import: SiteImport, answers: Mapping[str, bool]) -> None:
    """Save them on every import, since any of them can update the drafts."""
    for saved_import in SiteImport.objects.all():
        saved_import.drop_answers.update(answers)
        saved_import.save(update_fields=["drop_answers"])
    site_import.refresh_from_db(fields=["drop_answers"])


def get_repeats(site_import: SiteImport) -> list[Repeat]:
    return [Repeat(**stored) for stored in site_import.repeated_text]


def describe_dropped(site_import: SiteImport) -> list[str]:
    dropped = site_import.dropped_keys
    lines = []
    for repeat in get_repeats(site_import):
        if repeat.key in dropped:
            lines.append(f"Repeated text left out: “{repeat}”")
    if lines:
        lines.append("To keep any of it, open this import in the admin and select Change decisions.")
    return lines


def _read_pages(site_import: SiteImport, progress: Progress) -> Iterator[list[Candidate]]:
    old_pages = selectors.get_read_pages(site_import)
    repeated = frozenset(site_import.repeated)
    progress.start(len(old_pages))
    for old_page in old_pages:
        with reading.record_failure(old_page):
            yield read_candidates(
                old_page.html, old_page.url, area=site_import.area, remove=site_import.remove, repeated=repeated
            )
        progress.advance()
