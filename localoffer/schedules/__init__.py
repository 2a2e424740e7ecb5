"""Turn opening hours, recurrence rules and school terms into dates and descriptions."""
