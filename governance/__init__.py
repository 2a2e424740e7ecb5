"""The governance app."""

from signpost import renamed

renamed.install()
