"""Signpost's version number. The package metadata reads it from here."""

VERSION = "9.0.0"


def get_version() -> str:
    return VERSION
