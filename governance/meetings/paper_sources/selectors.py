"""Find the papers that contain something that is now private."""

from collections import defaultdict

from django.db.models import Q, QuerySet
from django.utils.text import get_text_list

from governance.meetings import papers
from governance.models import CLOSED, Paper, PaperSource, Submission
from signpost.caching.lookups import cache_until_changed
from signpost.errors import ErrorDetail

SourcesByPaper = dict[Paper, list[PaperSource]]


def list_private_sources() -> QuerySet[PaperSource]:
    """Return the sources that are now private, except those that a clerk has reviewed."""
    private_drafts = Submission.objects.filter(access__in=CLOSED).values("passage__edition")
    is_private = (
        Q(agenda_item__access__in=CLOSED)
        | Q(draft__in=private_drafts)
        | Q(indicator__is_public=False)
        | Q(forecast__is_private=True)
    )
    return PaperSource.objects.filter(is_private, is_reviewed=False).order_by("paper", "pk")


@cache_until_changed
def has_private_sources() -> bool:
    return list_private_sources().exists()


def find_papers_to_review() -> SourcesByPaper:
    """Return the papers that the public can still download, each with its private sources."""
    sources = list_private_sources().filter(paper__in=Paper.objects.public())
    by_paper = defaultdict(list)
    for source in sources.select_related("paper__meeting__body", "paper__file"):
        by_paper[source.paper].append(source)
    return {paper: found for paper, found in by_paper.items() if papers.public_file(paper)}


def describe_sources(sources: list[PaperSource]) -> str:
    names = get_text_list([str(source) for source in sources], "and")
    return f"It draws on {names}, which {'is' if len(sources) == 1 else 'are'} now private."


def validate_sources(paper: Paper) -> list[str]:
    """Check a paper that is about to become public."""
    sources = list(list_private_sources().filter(paper=paper))
    if not sources or papers.public_file(paper) is None:
        return []
    if paper.published_at:
        remedy = "Take the paper down first."
    elif papers.validate_not_confirmed(paper.agenda_item):
        remedy = "Ask the monitoring officer to redact the paper."
    else:
        remedy = "Remove the paper and add it again, so that Signpost writes a new one."
    message = f"Paper {paper.number} cannot be made public. {describe_sources(sources)} {remedy}"
    return [ErrorDetail(message, code="source_private")]
