"""Suggested types, topics, needs and statutory requirements, for providers and imports."""
