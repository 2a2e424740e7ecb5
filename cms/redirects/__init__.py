"""Keep an old site's links working, with Wagtail's redirects."""
