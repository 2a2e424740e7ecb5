"""Site-wide adjustments to the Wagtail admin."""
