"""Admin views for review rules, overdue listings and the call list."""

REVIEWS_TITLE = "Listing and guide reviews"
