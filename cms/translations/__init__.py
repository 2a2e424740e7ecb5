"""Translations of standard pages and guides, built on Wagtail's locales."""
