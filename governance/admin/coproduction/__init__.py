"""Admin screens for stakeholder groups and each draft’s co-production record."""
