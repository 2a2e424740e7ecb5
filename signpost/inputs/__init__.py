"""Limits on uploads and imports, the readers that enforce them, and the admin view that previews an import."""
