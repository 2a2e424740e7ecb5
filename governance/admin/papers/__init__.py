"""Admin screens for a wrong paper."""
