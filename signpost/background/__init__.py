"""Queue work for the background worker."""
