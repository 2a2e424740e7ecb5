"""Correct wording, and discard records that were made by accident."""
