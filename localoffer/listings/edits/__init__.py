"""Editors’ changes to many listings at once. Each is recorded as an import plan, so it can be undone."""
