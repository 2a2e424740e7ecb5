"""Checks on forms, uploads and imports, the readers that enforce limits, and the admin view that previews an import."""
