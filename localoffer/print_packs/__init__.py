"""Printable packs of listings, and requests for a printed copy."""
