"""The schools finder, and the count of specialist places."""
