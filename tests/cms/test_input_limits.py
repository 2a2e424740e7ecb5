"""Every importer and upload rejects input over its limits with a message that names the limit."""

import io
import json
import zipfile
from pathlib import Path

import pytest
from django.core.exceptions import ValidationError
from django.core.files.uploadedfile import SimpleUploadedFile
from django.core.management import CommandError, call_command
from django.urls import reverse
from wagtail.documents import get_document_model
from wagtail.documents.forms import get_document_form

from governance.bodies.actions import registers
from governance.core.files import actions as file_actions
from governance.decisions.imports import decisions_table
from governance.meetings.imports import moderngov
from governance.ui.fields import build_file_field
from governance.ui.import_view import UploadForm
from localoffer.guides import importer
from localoffer.imports import sources
from localoffer.imports.exceptions import InvalidRowError
from localoffer.imports.forms import NewImportForm
from localoffer.imports.term_mapping import InvalidMappingError, load_mapping
from localoffer.lib import safe_http, safe_markdown
from localoffer.models import Service
from signpost.inputs import limits
from signpost.inputs.exceptions import UnreadableInputError
from signpost.inputs.limits import MB
from tests.localoffer.support.feeds import a_service, run

DEEP_JSON = b"[" * 100_000 + b"]" * 100_000


def write(path: Path, content: bytes) -> Path:
    path.write_bytes(content)
    return path


def upload(name, size):
    file = SimpleUploadedFile(name, b"text")
    file.size = size
    return file


@pytest.mark.django_db
@pytest.mark.parametrize(
    ("name", "start", "filler", "end", "message"),
    [
        ("feed.json", b'[{"name": "', b"a", b'"}]', "larger than 10 MB"),
        ("clubs.csv", b"name,about\n" + b"Club,Music\n" * 300 + b'Long,"', b"a", b'"\n', "characters in row 302"),
    ],
    ids=["json", "csv"],
)
def test_a_file_with_an_oversized_value_imports_nothing(tmp_path, name, start, filler, end, message):
    before = Service.objects.count()

    output, code = run("import_services", write(tmp_path / name, start + filler * 11 * MB + end))

    assert code == 2
    assert message in output[-1]
    assert Service.objects.count() == before


@pytest.mark.parametrize(
    ("line", "message"),
    [(DEEP_JSON, "nested more than"), (b"1" * 5_000, "digits"), (b"[1e99999999999999999999]", "out of range")],
    ids=["deep", "digits", "exponent"],
)
def test_an_ndjson_line_over_a_limit_is_one_rejected_row(tmp_path, line, message):
    file = write(tmp_path / "feed.ndjson", line + b"\n" + json.dumps(a_service("One")).encode())

    rejected, service = sources.rows(str(file))

    assert message in rejected.reason
    assert service["name"] == "One"


def test_a_feed_page_that_is_too_deep_rejects_the_feed(monkeypatch):
    monkeypatch.setattr(safe_http, "get", lambda *args, **kwargs: safe_http.Response(200, body=DEEP_JSON))

    with pytest.raises(UnreadableInputError, match="page=1 is nested more than"):
        next(sources.rows("https://feed.example/services"))


def test_the_total_size_of_a_feed_or_file_is_limited(monkeypatch, tmp_path):
    body = json.dumps({"contents": [a_service()]}).encode()
    monkeypatch.setattr(safe_http, "get", lambda *args, **kwargs: safe_http.Response(200, body=body))
    monkeypatch.setattr(limits, "MAX_SERVICES_BYTES", 50)

    for place in ("https://feed.example/services", str(write(tmp_path / "feed.json", body))):
        with pytest.raises(UnreadableInputError, match="larger than 50 bytes"):
            next(sources.rows(place))


def test_an_oversized_mapping_file_is_rejected(tmp_path):
    with pytest.raises(InvalidMappingError, match="larger than 1 MB"):
        load_mapping(write(tmp_path / "terms.csv", b"a," + b"b" * MB))


@pytest.mark.parametrize(("size", "message"), [(2, "characters in row 2"), (21, "larger than 20 MB")])
def test_an_oversized_decisions_file_is_rejected(tmp_path, size, message):
    file = write(tmp_path / "decisions.csv", b"body,outcome,source\nBoard,approved," + b"x" * size * MB)

    with pytest.raises(UnreadableInputError, match=message):
        decisions_table.read_file(file)


@pytest.mark.parametrize(
    ("start", "filler", "end", "message"),
    [
        (b"", b"<agendaitem>", b"", "nested more than 40"),
        (b"", b"<htmlbody>", b"", "nested more than 40"),
        (b"", b"<a/>", b"", "XML elements"),
        (b"<htmlbody>", b"<p>", b"</htmlbody>", "50,000 HTML tags"),
    ],
)
def test_moderngov_xml_with_too_much_structure_is_rejected(start, filler, end, message):
    with pytest.raises(UnreadableInputError, match=message):
        moderngov.read(b"<meeting>" + start + filler * 60_000 + end + b"</meeting>")


def test_one_moderngov_field_has_its_own_tag_limit():
    with pytest.raises(UnreadableInputError, match="10,000 HTML tags in one field"):
        moderngov.read(b"<htmlbody>" + b"<div>" * 10_001 + b"</htmlbody>")


def test_long_minutes_with_unfinished_tags_keep_their_text():
    html = "<p>Noted &amp; agreed</p>" * 100 + "<a " * 9_000
    meeting = moderngov.read(
        "<meeting><meetingid>1</meetingid><meetingdate>18/06/2024</meetingdate><agendaitem>"
        f"<decisionnonemptyhtmlbody>{html}</decisionnonemptyhtmlbody></agendaitem></meeting>".encode()
    )

    assert meeting.items[0].resolution.splitlines() == ["Noted & agreed"] * 100


def test_an_oversized_meeting_file_is_rejected(tmp_path, monkeypatch):
    monkeypatch.setattr(registers, "find_body", lambda name: object())

    with pytest.raises(CommandError, match="larger than 20 MB"):
        call_command("import_meeting", str(write(tmp_path / "meeting.xml", b" " * 21 * MB)), body="Board")


@pytest.mark.parametrize(
    ("front", "message"),
    [
        ("title: " + "[" * 5_000, "nested more than 20"),
        ("title: " + "a" * 50_000, "longer than 50,000"),
        ("title: &a [x]\nneeds: [" + "*a," * 11 + "]", "aliases"),
    ],
    ids=["deep", "long", "aliases"],
)
def test_front_matter_over_a_limit_is_rejected(front, message):
    with pytest.raises(InvalidRowError, match=message):
        importer.parse_guide("guide", f"---\n{front}\n---\nText", terms=None)


def test_markdown_that_cannot_be_rendered_quickly_is_rejected():
    with pytest.raises(limits.LimitError, match="nested more than 40"):
        safe_markdown.to_bounded_html("- " * 2_000 + "item")
    with pytest.raises(limits.LimitError, match="backticks"):
        safe_markdown.to_bounded_html("`" * 20_000)
    assert "<li>two</li>" in safe_markdown.to_bounded_html("- " * 60 + "\n\n- one\n    - two\n\n```\ncode\n```")


@pytest.mark.django_db
def test_an_oversized_bounce_is_named_and_the_others_are_read(tmp_path):
    large, small = write(tmp_path / "large.eml", b"x" * 11 * MB), write(tmp_path / "small.eml", b"Subject: Hello\n")

    output, code = run("process_bounces", large, small)

    assert output == ["0 added to the call list", f"refused {large}: it is larger than 10 MB"]
    assert code == 1


@pytest.mark.parametrize(("limit", "message"), [(MB, "more than 1 MB of text"), (30 * MB, "empty or repeated")])
def test_a_word_file_that_unpacks_to_too_much_xml_is_not_parsed(monkeypatch, limit, message):
    monkeypatch.setattr(limits, "MAX_WORD_XML_BYTES", limit)
    data = io.BytesIO()
    with zipfile.ZipFile(data, "w", zipfile.ZIP_DEFLATED) as archive:
        archive.writestr("word/document.xml", "<p/>" * MB)

    assert message in file_actions.validate_file(name="paper.docx", data=data.getvalue())[0]


@pytest.mark.django_db
@pytest.mark.parametrize(("form", "size"), [(NewImportForm, 50 * MB), (UploadForm, MB), (None, 50 * MB)])
def test_upload_forms_reject_an_oversized_file_with_one_error(form, size):
    form = form or get_document_form(get_document_model())

    errors = form({}, {"file": upload("table.csv", size + 1)}).errors.as_data()

    assert [error.code for error in errors["file"]] == ["file_too_large"]


def test_a_governance_file_is_checked_before_it_is_read():
    with pytest.raises(ValidationError) as raised:
        build_file_field().clean(upload("paper.pdf", 50 * MB + 1))

    assert raised.value.error_list[0].code == "file_too_large"


@pytest.mark.django_db
@pytest.mark.parametrize(
    ("view", "size", "limit"),
    [
        ("wagtaildocs:add_multiple", 300, "50 MB"),
        ("wagtailadmin_account", 31, "30 MB"),
        ("wagtailredirects:start_import", 2, "1 MB"),
    ],
)
def test_an_oversized_request_is_rejected_unread(client, view, size, limit):
    response = client.post(reverse(view), CONTENT_LENGTH=str(size * MB))

    assert response.status_code == 413
    assert limit in response.text
