"""Admin views for moderating providers, their claims and their changes."""
