"""The Jinja environment and filters for public pages."""
