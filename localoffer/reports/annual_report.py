"""Build the Local Offer's annual report from the current records.

It covers comments and responses, coverage, freshness, use, unmet needs and the review (Children and Families Act 2014,
section 30(5) and (6); SEND Regulations 2014, regulations 54 to 57).
"""

from collections import Counter
from collections.abc import Iterator
from datetime import date

from django.db.models import Count, Min, QuerySet
from django.utils import timezone
from wagtail.models import PageLogEntry

from localoffer.coverage.selectors import Checklist, CoverageStatus, get_checklist
from localoffer.listings.freshness import load_rules
from localoffer.listings.presenters.text import paragraphs
from localoffer.models import Comment, CommentState, ConsultedGroup, Ground, OfferReview
from localoffer.privacy.masking import masked_comment
from localoffer.reviews.selectors import summarise_freshness
from localoffer.usage.selectors import present_totals
from search.unmet_needs.report import FACETS, MIN_PUBLISHED_COUNT, SUPPRESSED, unmet_needs
from signpost.dates import AcademicYear, format_date
from signpost.exports.outline import Bullets, CommentExtract, Heading, Outline, Paragraph, Part, Table

REPORTED_FACETS = ("need", "topic")
YOU_SAID = "You said"
NO_RECORDS = "This website was set up after the school year ended, so it has no figures for that year."
SUPPRESSED_LABEL = f"fewer than {MIN_PUBLISHED_COUNT}, or withheld"


def build_annual_report(year: AcademicYear, *, today: date) -> Outline:
    """Return the report for `year`. Comments and unmet needs cover that year; the rest is as of `today`."""
    records_start = find_records_start(today)
    comments = _CommentsSection(year, records_start)
    coverage = get_checklist(with_listings=False)
    return Outline(
        title=f"Local Offer annual report {year}",
        subtitle=f"School year {year}: {format_date(year.first)} to {format_date(year.last)}",
        summary=f"What families told us about the Local Offer in the school year {year}, what we answered and what "
        "changed, what is covered and what is missing, and how we reviewed it.",
        parts=(
            Paragraph(
                f"This report was produced on {format_date(today)}. Comments and searches cover the school year. Listings and "
                "guides were counted on that date."
            ),
            *comments.parts(),
            *_coverage(coverage),
            *_freshness(today),
            *_usage(year),
            *_unmet_need(year, records_start),
            *_review(year),
        ),
    )


def find_records_start(today: date) -> date:
    """Return the day that the site's first page was created, or that of an earlier comment."""
    days = [today]
    if set_up_at := PageLogEntry.objects.aggregate(first=Min("timestamp"))["first"]:
        days.append(timezone.localdate(set_up_at))
    if first_comment := Comment.objects.aggregate(first=Min("received_on"))["first"]:
        days.append(first_comment)
    return min(days)


class _CommentsSection:
    """The comments received, answered and acted on in one year."""

    def __init__(self, year: AcademicYear, records_start: date) -> None:
        self.year = year
        self.records_start = records_start
        span = year.first, year.last
        self.received = Comment.objects.received_between(*span)
        self.answered = Comment.objects.filter(answered_on__range=span)
        self.changed = Comment.objects.published().filter(changed_on__range=span).order_by("changed_on", "pk")

    def parts(self) -> Iterator[Part]:
        answered = self.answered.filter(state=CommentState.ANSWERED).order_by("answered_on", "pk")
        published = [masked_comment(comment) for comment in answered.with_secrets()]
        yield Heading("What you told us")
        if self.records_start > self.year.last:
            yield Paragraph(NO_RECORDS)
            return
        if self.records_start > self.year.first:
            yield Paragraph(
                f"This website’s records start on {format_date(self.records_start)}. Earlier comments are not counted."
            )
        yield Table(
            "Comments during the school year", ("What happened", "Comments"), tuple(self._figures(len(published)))
        )
        yield from map(_response_part, published)
        yield Heading("What changed")
        changed = [masked_comment(comment) for comment in self.changed.with_secrets()]
        yield from map(_change_part, changed)
        if not changed:
            yield Paragraph("Nothing was changed because of a comment this year.")

    def _figures(self, published: int) -> Iterator[tuple[str, str]]:
        yield "Received", str(self.received.count())
        yield "Answered and published", str(published)
        grounds = _count_by(self.answered.filter(state=CommentState.NOT_PUBLISHED), "ground")
        for code, label in Ground.choices:
            yield f"Answered, not published: {label[0].lower()}{label[1:]}", str(grounds[code])
        state = _count_by(self.received, "state")
        yield "Withdrawn by the sender", str(state[CommentState.WITHDRAWN])
        yield "Waiting for an answer", str(state[CommentState.WAITING] + state[CommentState.REFERRED])


def _count_by(comments: QuerySet[Comment], field: str) -> Counter[str]:
    return Counter(dict(comments.order_by().values_list(field).annotate(Count("pk"))))


def _response_part(comment: Comment) -> CommentExtract:
    by = f" By {format_date(comment.act_by)}." if comment.act_by else ""
    return CommentExtract(
        comment.pk,
        comment.about_name,
        (
            (YOU_SAID, comment.public_words),
            (f"We said on {format_date(comment.answered_on)}", comment.response),
            ("We will", f"{comment.action}{by}"),
        ),
    )


def _change_part(comment: Comment) -> CommentExtract:
    where = (("Link", comment.changed_address),) if comment.changed_address else ()
    return CommentExtract(
        comment.pk, comment.about_name, ((f"We did on {format_date(comment.changed_on)}", comment.changed), *where)
    )


def _coverage(coverage: Checklist) -> Iterator[Part]:
    counts = coverage.counts
    yield Heading("What the Local Offer covers")
    yield Paragraph(
        f"The checklist has {len(coverage.lines)} items that a Local Offer should cover. Covered: {counts['covered']}. "
        f"Partly covered: {counts['thin']}. Missing: {counts['missing']}. This counts published content and does not measure its quality."
    )
    rows = [
        (group, *(str(sum(line.standing == status for line in lines)) for status in CoverageStatus))
        for group, lines in coverage.groups
    ]
    yield Table("Checklist items", ("Part", "Covered", "Partly covered", "Missing"), tuple(rows))
    if to_write := coverage.to_write:
        yield Heading("What we need to add", 3)
        yield Bullets(tuple(f"{line.row.plain_words}: {line.lacks}." for line in to_write))


def _freshness(today: date) -> Iterator[Part]:
    summary = summarise_freshness(load_rules(), today=today)
    whole = summary.whole
    yield Heading("How up to date listings are")
    yield Paragraph(f"{whole.overdue} of {whole.listings} listings ({whole.percent_overdue}%) are overdue for a check.")
    rows = tuple(
        (share.name, str(share.listings), str(share.overdue), f"{share.percent_overdue}%") for share in summary.topics
    )
    if rows:
        yield Table("Listings that are overdue, by topic", ("Topic", "Listings", "Overdue", "Share overdue"), rows)


def _usage(year: AcademicYear) -> Iterator[Part]:
    if totals := list(present_totals(year)):
        yield Heading("How much this website was used")
        yield from totals


def _unmet_need(year: AcademicYear, records_start: date) -> Iterator[Part]:
    yield Heading("What families could not find")
    tables = {facet: unmet_needs(facet=facet, by="year", only={}) for facet in REPORTED_FACETS}
    column = next((index for index, name in enumerate(tables["need"].headings) if name == str(year)), None)
    if column is None and records_start > year.last:
        yield Paragraph(NO_RECORDS)
        return
    if column is None:
        yield Paragraph("Nobody told us this year that they could not find what they needed.")
        return
    yield Paragraph(
        f"Number of times families selected “I could not find what I needed”: {_format_count(tables['need'].lines[0].numbers[column])}. We count the topics they looked for. "
        f"To protect privacy, we do not publish numbers under {MIN_PUBLISHED_COUNT}, or numbers that could reveal them."
    )
    for facet, table in tables.items():
        counts = ((line.name, line.numbers[column]) for line in table.lines[1:] if line.numbers[column])
        rows = tuple((name, _format_count(number)) for name, number in sorted(counts, key=_sort_key))
        if rows:
            yield Table(f"What they looked for: {FACETS[facet].lower()}", (FACETS[facet], "Times"), rows)


def _sort_key(row: tuple[str, int | str]) -> tuple[int, str]:
    """Sort by descending count. Suppressed counts come last, by name, so that the order reveals nothing."""
    name, number = row
    return (-number if isinstance(number, int) else 1, name)


def _format_count(number: int | str) -> str:
    return SUPPRESSED_LABEL if number == SUPPRESSED else str(number)


def _review(year: AcademicYear) -> Iterator[Part]:
    yield Heading("How we reviewed the Local Offer")
    review = OfferReview.objects.filter(begins=year.begins).prefetch_related("consultations__group").first()
    if review is None:
        yield Paragraph("The review for this school year has not been written yet.")
        return
    if review.reviewed_on:
        next_review = f" The next review is due by {format_date(review.next_on)}." if review.next_on else ""
        yield Paragraph(f"We reviewed the Local Offer on {format_date(review.reviewed_on)}.{next_review}")
    for title, text in (
        ("How families took part", review.how_families_took_part),
        ("What is different now", review.what_changed),
        ("Without the internet", review.without_the_internet),
    ):
        if lines := paragraphs(text):
            yield Heading(title, 3)
            yield from map(Paragraph, lines)
    yield from _consultation_parts(review)


def _consultation_parts(review: OfferReview) -> Iterator[Part]:
    consultations = list(review.consultations.all())
    rows = tuple(
        (item.group.plain_words, format_date(item.asked_on) if item.asked_on else "", item.how, item.said)
        for item in consultations
    )
    yield Heading("Consultation", 3)
    if rows:
        yield Table("Who we consulted and what they said", ("Who", "When", "How", "What they said"), rows)
    consulted = {item.group_id for item in consultations}
    if not_consulted := [group.plain_words for group in ConsultedGroup.objects.all() if group.pk not in consulted]:
        yield Paragraph("The law also lists these groups, which we did not consult this year:")
        yield Bullets(tuple(not_consulted))
