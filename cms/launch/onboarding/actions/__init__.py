"""Actions that create a new site's boards and people."""
