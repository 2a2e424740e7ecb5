"""The content of topic pages."""
