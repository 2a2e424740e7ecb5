"""Admin screens for minutes."""
