"""Frozen reports as the public reads them."""

from dataclasses import dataclass, replace

from localoffer.lib.outline import Paper, CommentExtract
from localoffer.models import AnnualReport, Comment
from localoffer.privacy.masking import masked_comment
from localoffer.reports.annual_report import YOU_SAID
from localoffer.reports.governance_port import Standing, boards


@dataclass(frozen=True, slots=True)
class PublicReport:
    """What a frozen report says, without what was taken from the public since; `left_out` counts those comments."""

    report: AnnualReport
    paper: Paper
    left_out: int
    standing: Standing | None
    # The version that it corrects, and the one that corrects it.
    before: AnnualReport | None
    after: AnnualReport | None

    @property
    def worth(self) -> str:
        """In a few sentences, before all else: since when it stands, what is left out, and what the boards say."""
        said = [f"Frozen on {self.report.frozen_on:%-d %B %Y}: it says what was true then."]
        if self.before:
            said.append(f"It corrects the version of {self.before.frozen_on:%-d %B %Y}. {_wrong(self.report)}")
        if self.after:
            said.append(f"A corrected version took its place on {self.after.frozen_on:%-d %B %Y}. {_wrong(self.after)}")
        if self.report.is_withheld:
            said.append("Nobody can read this version any more.")
        if self.left_out:
            several = self.left_out > 1
            said.append(
                f"{self.left_out} comment{'s' if several else ''} that stood here {'are' if several else 'is'} no longer public, "
                f"or {'say' if several else 'says'} something else now."
            )
        if self.standing:
            said.append(self.standing.words)
        return " ".join(said)


def public_report(report: AnnualReport) -> PublicReport:
    """A comment that its writer took back, or that is no longer public, is not repeated, nor is what says something else by
    now, since a name or a secret address may have stood in it; the report keeps it."""
    paper = replace(report.paper, parts=()) if report.is_withheld else report.paper
    held = Comment.objects.published().with_secrets().filter(pk__in=paper.comments)
    now = {each.pk: masked_comment(each) for each in held}
    said = [part for part in paper.parts if isinstance(part, CommentExtract)]
    gone = [part for part in said if part.comment not in now or not _still_says(now[part.comment], part)]
    standing = boards().standing(report.page) if report.page else None
    left_out = len({part.comment for part in gone})
    return PublicReport(report, paper.without(gone), left_out, standing, report.before, report.after)


def _wrong(report: AnnualReport) -> str:
    return f"What was wrong: {report.corrects.rstrip('.')}."


def _still_says(comment: Comment, part: CommentExtract) -> bool:
    """Whether the public still reads of `comment` all that stands in `part`: what it is about, its words and the answer, or
    what changed because of it. The day by which something is to be done may be another."""
    answered = YOU_SAID in dict(part.words)
    now = (
        (comment.public_words, comment.response, comment.action)
        if answered
        else (comment.changed, comment.changed_address)
    )
    return part.title == comment.about_name and all(
        any(text == each or text.startswith(f"{each} By ") for each in now) for _, text in part.words
    )
