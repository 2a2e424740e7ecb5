"""Queries in other languages: detecting the language, and translating the terms that editors have listed."""
