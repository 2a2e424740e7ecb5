"""The approval of minutes as an item at a later meeting."""
