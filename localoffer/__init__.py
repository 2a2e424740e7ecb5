"""The localoffer app."""

from signpost import renamed

renamed.install()
