"""The default backend: an SQLite FTS5 index file with in-memory columns."""
