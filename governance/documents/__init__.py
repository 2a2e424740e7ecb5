"""Governed documents: editions, their Wagtail pages, and the snapshots that boards approve."""
