"""Read the text of a stored file."""

from governance.core.files import storage
from governance.models import KeptFile
from governance.models.hiding.reader import stored_value
from signpost.hidden_content.visible_text import read_visible_text


def read_file_text(file: KeptFile) -> str | None:
    """Return the visible text, or None if the file has been erased or changed."""
    if not storage.is_intact(file.sha256):
        return None
    extension = stored_value(file, "name").rpartition(".")[2]
    return read_visible_text(extension, storage.path(file.sha256).read_bytes())
