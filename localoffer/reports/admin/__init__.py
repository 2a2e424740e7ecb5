"""Admin views for preparing and publishing the reports."""
