"""The project's top-level packages."""

APPS = ("cms", "governance", "localoffer", "search")
PACKAGES = (*APPS, "signpost")
