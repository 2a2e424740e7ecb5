"""Admin screens for agenda packs."""
