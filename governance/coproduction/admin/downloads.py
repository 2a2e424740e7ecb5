"""Download a draft's comments beside their answers, for Word or Excel. A file gets passed on, so it names nobody."""

from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, HttpResponse
from django.utils import timezone
from django.utils.text import slugify

from governance.coproduction import exports as coproduction_exports
from governance.coproduction.admin.readable import list_readable_comments
from governance.coproduction.comments import Comment, Source
from governance.core.redaction.permissions import can_read_draft
from governance.documents.admin.views import get_edition
from governance.models import Edition, FeedbackTheme
from governance.rules import exempt_information
from governance.ui.base import read_only_view
from signpost.dates import format_date
from signpost.exports.outline import Outline, Paragraph, Part, Table
from signpost.exports.responses import attachment_response, file_response
from signpost.exports.to_xlsx import MEDIA_TYPE, Row, Worksheet, to_xlsx

_TITLE = "Comments and answers"
_NO_COMMENTS = "There are no comments."
_WORKSHEET_COLUMNS = {"Section": 24, "From": 28, "Date": 18, "Comment": 60, "Status": 18, "Answer": 60}


def _build_outline(edition: Edition, comments: list[Comment]) -> Outline:
    parts: list[Part] = []
    for section in dict.fromkeys(comment.section for comment in comments):
        rows = tuple(
            (_describe_speaker(comment), comment.text, _describe_answers(comment) or _get_status(comment))
            for comment in comments
            if comment.section == section
        )
        parts.append(Table(section, ("From", "Comment", "Answer"), rows))
    content = tuple(parts) or (Paragraph(_NO_COMMENTS),)
    return Outline(_TITLE, edition.title, content, _describe_date(), marking=exempt_information.NOT_FOR_PUBLICATION)


def _build_workbook(edition: Edition, comments: list[Comment]) -> bytes:
    rows: list[Row] = [
        [
            comment.section,
            _describe_speaker(comment),
            comment.said_on,
            comment.text,
            _get_status(comment),
            _describe_answers(comment),
        ]
        for comment in comments
    ]
    sheet = Worksheet(_TITLE, _WORKSHEET_COLUMNS, rows, if_empty=_NO_COMMENTS)
    return to_xlsx(edition.title, f"{_describe_date()}. {exempt_information.NOT_FOR_PUBLICATION}.", [sheet])


def _describe_date() -> str:
    return f"As at {format_date(timezone.localdate())}"


def _describe_speaker(comment: Comment) -> str:
    source = Source(comment.source).label
    return f"{source}: {comment.group}" if comment.group else source


def _get_status(comment: Comment) -> str:
    if comment.is_answered:
        return "Answered"
    return "Not answered" if comment.is_open else "Needs no answer"


def _describe_answers(comment: Comment) -> str:
    return "\n".join(map(_describe_answer, comment.answers))


def _describe_answer(answer: FeedbackTheme) -> str:
    text = f"{answer.get_response_type_display()}: {coproduction_exports.describe_response(answer)}"
    return f"{text} (not published)" if answer.is_private else text


@read_only_view
def download_word(request: HttpRequest, pk: int) -> HttpResponse:
    edition = _get_readable(request, pk)
    outline = _build_outline(edition, list_readable_comments(edition, request))
    return file_response(request, outline, "docx")


@read_only_view
def download_excel(request: HttpRequest, pk: int) -> HttpResponse:
    edition = _get_readable(request, pk)
    workbook = _build_workbook(edition, list_readable_comments(edition, request))
    return attachment_response(f"comments-and-answers-{slugify(edition.title)[:80]}.xlsx", workbook, MEDIA_TYPE)


def _get_readable(request: HttpRequest, pk: int) -> Edition:
    edition = get_edition(pk)
    if not can_read_draft(edition, request.user):
        raise PermissionDenied
    return edition
