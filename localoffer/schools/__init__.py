"""The schools finder, its import, and the count of specialist places."""
