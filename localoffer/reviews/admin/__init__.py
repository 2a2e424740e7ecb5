"""Admin views for review rules, overdue listings and the call list."""
