"""Discard a draft, document or meeting that was made by accident, with what other features hold about it."""
