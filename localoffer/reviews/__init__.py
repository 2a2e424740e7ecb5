"""Periodic checks that listings are still accurate."""
