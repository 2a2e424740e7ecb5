"""Admin views for moderating comments and handling safeguarding alerts."""
