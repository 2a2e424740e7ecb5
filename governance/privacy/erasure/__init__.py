"""Permanent erasure: finding mentions, what a request covers, what blocks it, and writing it."""
