"""Guides checked by their owners, who are asked and reminded as providers are."""
