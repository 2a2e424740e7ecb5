"""The Governance section of the Wagtail admin."""
