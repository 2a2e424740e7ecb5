import pytest

from signpost.inputs.limits import LimitError
from signpost.inputs.text import decode_html, read_text
from tests.errors import raises_code

pytestmark = pytest.mark.everyday


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "utf-16-le"])
@pytest.mark.parametrize(
    "text", ["", "CAFÉ", "Žofia", "Seán Ó Sé", "Òran", "Sacré Cœur", "10m²", "Free†", "‘Quiet’", "Mon–Fri", "£2"]
)
def test_reads_unicode(text, encoding):
    table = f"Name,About\nKite Club,{text}\n"
    assert read_text(table.encode(encoding)) == table


@pytest.mark.parametrize("text", ["Café", "Òran", "Sacré Cœur", "10m²", "Free†", "‘Quiet’", "Mon–Fri", "£2", "Zoë"])
def test_reads_windows_text(text):
    table = f"Name,About\nKite Club,{text}\n"
    assert read_text(table.encode("cp1252")) == table


@pytest.mark.parametrize("text", ["Café", "Children’s club", "“Quiet hour”", "£2", "Zoë"])
def test_reads_mac_text(text):
    table = f"Name,About\nKite Club,{text}\n"
    assert read_text(table.encode("mac-roman")) == table


def test_the_whole_file_decides_the_encoding():
    table = "Kite Club,Bring a kite\n" * 20_000 + "Café,Children’s club\n"
    assert read_text(table.encode("cp1252")) == table


@pytest.mark.parametrize(
    ("data", "code"),
    [
        (b"%PDF\n\0\0", "not_text"),
        (b"\x89PNG\r\n\x1a\n\x81\0", "bad_encoding"),
    ],
)
def test_refuses_a_file_that_is_not_text(data, code):
    with raises_code(LimitError, code):
        read_text(data)


@pytest.mark.parametrize(
    ("content", "content_type", "text"),
    [
        ("£5 – café".encode(), "text/html; charset=iso-8859-1", "£5 – café"),
        ("£5 – café".encode("cp1252"), "", "£5 – café"),
        ("£5 – café".encode("cp1252"), "text/html; charset=ISO-8859-1", "£5 – café"),
        ("£5 –\0".encode("cp1252"), "text/html; charset=nonsense", "£5 –"),
        ("£5 ".encode() + b"\x96 each", "text/html; charset=utf-8", "£5 \N{REPLACEMENT CHARACTER} each"),
        ("£5 ’".encode()[:-1], "", "£5 \N{REPLACEMENT CHARACTER}"),
        ("£5".encode("utf-16"), "", "£5"),
        ("Łódź".encode("iso-8859-2"), "text/html; charset=iso-8859-2", "Łódź"),
        ("<meta charset=iso-8859-2>Łódź".encode("iso-8859-2"), "", "<meta charset=iso-8859-2>Łódź"),
    ],
)
def test_page_with_a_wrong_or_missing_encoding(content, content_type, text):
    assert decode_html(content, content_type) == text
