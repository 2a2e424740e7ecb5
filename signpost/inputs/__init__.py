"""Limits on uploads and imports, and the readers that enforce them."""
