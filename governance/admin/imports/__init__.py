"""Admin screens for importing meetings and past decisions."""
