"""The cms app."""

from signpost import renamed

renamed.install()
