"""Turn the bytes of a file or web page into text."""

from collections.abc import Sequence
from email.message import Message

import chardet
import webencodings
from bs4.dammit import EncodingDetector
from chardet.registry import lookup_encoding
from django.dispatch import Signal

from .limits import LimitError

UNICODE = ("ascii", "utf-8", "utf-8-sig", "utf-16", "utf-16-le", "utf-16-be")
WINDOWS = "cp1252"
# Excel saves plain "CSV" in these, on Windows and on a Mac.
EXCEL = (WINDOWS, "mac-roman")
SAVE_AS_UTF_8 = "Save it as UTF-8 text (“CSV UTF-8” in Excel) and try again"

# Sent with the `text` and `encoding` of a file that is not Unicode. A receiver can refuse it with LimitError.
encoding_guessed = Signal()


def detect_encoding(data: bytes, others: Sequence[str] = EXCEL) -> str:
    """Return a Unicode encoding or one of `others`. The first of those stands for data that fits none."""
    result = chardet.detect(
        data,
        max_bytes=len(data) + 1,
        include_encodings=[*UNICODE, *others],
        no_match_encoding=None,
        compat_names=False,
    )
    return result["encoding"] or others[0]


def read_text(data: bytes) -> str:
    """Decode a file that the user can save again. Raises LimitError if it is not text, or is damaged."""
    encoding = detect_encoding(data)
    try:
        text = data.decode(encoding)
    except UnicodeDecodeError:
        raise LimitError(
            f"has characters that cannot be read. Check that it is the right file. {SAVE_AS_UTF_8}",
            code="bad_encoding",
        ) from None
    check_is_text(text)
    if encoding in EXCEL:
        encoding_guessed.send(sender=None, text=text, encoding=encoding)
    return text


def decode_text(data: bytes, others: Sequence[str] = (WINDOWS,)) -> str:
    """Decode what the user cannot correct, such as an email. Nothing is refused."""
    return data.decode(detect_encoding(data, others), "replace")


def decode_html(content: bytes, content_type: str = "") -> str:
    """Decode a page, without the NUL characters that PostgreSQL cannot store. Nothing is refused."""
    charset = _get_declared_charset(content, content_type)
    return decode_text(content, [charset or WINDOWS]).replace("\0", "")


def check_is_text(text: str, first_line: int = 1) -> None:
    """Raise LimitError for a binary file, such as a PDF or a picture."""
    if "\0" in text:
        line = first_line + text.count("\n", 0, text.index("\0"))
        raise LimitError(
            f"is not text at line {line}. Check that it is the right file. {SAVE_AS_UTF_8}", code="not_text"
        )


def _get_declared_charset(content: bytes, content_type: str) -> str | None:
    """Return the encoding that a browser would use. To a browser, "ISO-8859-1" means Windows-1252."""
    headers = Message()
    headers["Content-Type"] = content_type
    label = headers.get_content_charset() or EncodingDetector.find_declared_encoding(content, is_html=True)
    encoding = webencodings.lookup(label or "")
    return lookup_encoding(encoding.codec_info.name) if encoding else None
