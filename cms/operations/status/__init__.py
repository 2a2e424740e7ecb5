"""The admin page that shows the state of the site and its background work."""
