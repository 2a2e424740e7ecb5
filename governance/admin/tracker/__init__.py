"""The tracker: every draft by stage, and the status of this year’s priorities."""
