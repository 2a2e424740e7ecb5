"""Factories for uploaded files."""

import io

from pypdf import PdfWriter
from pypdf.actions import JavaScript


def pdf(words: str = "signed", *, password: str = "", script: str = "") -> bytes:
    """Return a one-page PDF titled `words`, optionally with a password or a script."""
    writer = PdfWriter()
    writer.add_blank_page(width=595, height=842)
    writer.add_metadata({"/Title": words})
    if script:
        writer.add_open_action(JavaScript(script))
    if password:
        writer.encrypt(password, algorithm="RC4-128")
    buffer = io.BytesIO()
    writer.write(buffer)
    return buffer.getvalue()
