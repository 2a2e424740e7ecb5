"""Suggest a venue’s access from its listings’ text. Suggestions are worked out when needed, and are never public."""
