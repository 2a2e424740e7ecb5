"""The search app."""

from signpost import renamed

renamed.install()
