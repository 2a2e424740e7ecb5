"""The Local Offer menu, dashboard and listing screens in the Wagtail admin."""
