"""Tell a listing's page in the old directory from its provider's website."""

import re

from localoffer.imports.formats.table.entry import Entry
from localoffer.imports.values.contacts import PLACEHOLDERS
from localoffer.lib.old_urls import parse_old_url
from signpost.pages.old_urls import OldUrl

DIRECTORY_PAGE = re.compile(r"/(?:service|event|organisation)\.page\?(?:\S*&)?id=", re.IGNORECASE)
SEPARATOR = re.compile(r"\s*\n\s*|[\s;|,]+(?=https?://|www\.|/)")
# A shorter ID could be in a provider's URL by chance.
MIN_ID_LENGTH = 3


class OldUrlReader:
    """Sets each row's `old_urls`, and warns about one that two listings claim."""

    def __init__(self) -> None:
        self._owners: dict[OldUrl, object] = {}

    def read(self, entry: Entry) -> None:
        texts = SEPARATOR.split(entry.fields.get("old_url", ""))
        if _is_directory_page(entry.fields.get("url", ""), entry):
            texts.append(entry.fields.pop("url"))
        for text in texts:
            if text.casefold() in PLACEHOLDERS:
                continue
            url = parse_old_url(text)
            if url is None:
                entry.warn("Old web address", f"“{text[:60]}” is a home page or not a URL, so it will not redirect")
            elif text == entry.fields.get("url"):
                entry.warn("Old web address", f"“{text[:60]}” is also the provider’s website, so it will not redirect")
            else:
                entry.old_urls.append(text)
                if self._owners.setdefault(url, entry.group_key) != entry.group_key:
                    entry.warn(
                        "Old web address", f"“{text[:60]}” will not redirect while two published listings have it"
                    )


def _is_directory_page(text: str, entry: Entry) -> bool:
    """Return whether a website is really the row's page in the directory that the table came from."""
    url = parse_old_url(text)
    if url is None:
        return False
    own_id = entry.fields.get("id", "")
    if len(own_id) >= MIN_ID_LENGTH and ("id", own_id) in url.parameters:
        return True
    # Beside a different old address, it may be a page in another council's directory.
    return bool(DIRECTORY_PAGE.search(text)) and entry.fields.get("old_url", text) == text
