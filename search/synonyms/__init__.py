"""Editors' synonyms: edit, preview and publish."""
