"""Admin screens for decisions."""
