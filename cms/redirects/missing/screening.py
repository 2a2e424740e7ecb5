"""Decide which missing paths may be stored. When in doubt, a path is left out."""

import re

from cms.models.operations import MAX_PATH_LENGTH
from localoffer.lib.personal_data import find_personal_data
from signpost.reserved_urls import is_reserved

# Any other mark, such as ? = @ or %, suggests that a query string or an email address has ended up in the path.
PLAIN_PATH = re.compile(r"(?:/[\w .,'‘’()\[\]&+~!£–-]+)+/?")
NOT_CONTENT = re.compile(
    r"""
    ^/(?:admin|account|api|static|_util)(?:/|$)
    # Parts of a page, which browsers ask for by themselves.
    | \.(?:css|js|map|json|xml|ico|png|jpe?g|gif|svg|webp|avif|woff2?|ttf|eot|webmanifest)$
    # The usual guesses of vulnerability scanners.
    | /\. | /wp-(?!content/uploads/) | /(?:xmlrpc|phpmyadmin|phpinfo) | \.(?:env|sql|bak|ini|ya?ml)$
    """,
    re.IGNORECASE | re.VERBOSE,
)
# Matched anywhere, because an email program can damage either end of a link.
PRIVATE_LINK = re.compile(
    r"(?:offer/comments|confirm-listings|still-right|providers/sign-in|your-comment|say/review|updates/send"
    r"|reset/key|confirm-email|password_reset|weekly-email)\W*\w",
    re.IGNORECASE,
)
OWN_DOCUMENT = re.compile(r"/documents/\d+/")
SEARCH_TEXT = re.compile(r"(?<!re)search(?:[-_]?results?)?(?:\.\w+)?[/ &+].", re.IGNORECASE)
FILE_EXTENSION = re.compile(r"\.[A-Za-z]{3,5}$")

HEX_KEY = re.compile(r"[0-9a-f]{16}|[0-9a-f]{4}-[0-9a-f]{12}", re.IGNORECASE)
LONG_NAME = re.compile(r"[\w-]{16,}")
CHANGE_OF_CHARACTER_TYPE = re.compile(r"[a-z](?=[A-Z])|[A-Za-z](?=\d)|\d(?=[A-Za-z])")


def can_store(path: str) -> bool:
    """Return whether a decoded path could be redirected, and shows no sign of holding anything private."""
    if len(path) > MAX_PATH_LENGTH or not PLAIN_PATH.fullmatch(path):
        return False
    # These can hold the name of a record or file that has been erased.
    if is_reserved(path) or OWN_DOCUMENT.match(path):
        return False
    if NOT_CONTENT.search(path):
        return False
    return not (_has_token(path) or _has_visitor_text(path))


def _has_token(path: str) -> bool:
    if PRIVATE_LINK.search(path) or HEX_KEY.search(path):
        return True
    return any(_looks_random(name) for name in LONG_NAME.findall(path))


def _looks_random(name: str) -> bool:
    """Return whether digits, capitals and small letters alternate more often than they do in words."""
    changes = len(CHANGE_OF_CHARACTER_TYPE.findall(name))
    return changes > max(5, len(name) / 5)


def _has_visitor_text(path: str) -> bool:
    words = path.replace("+", " ").split()
    is_sentence = len(words) > 2 and not FILE_EXTENSION.search(path)
    if is_sentence or SEARCH_TEXT.search(path):
        return True
    return bool(find_personal_data(re.sub(r"[-+_ ]+", " ", path)))
