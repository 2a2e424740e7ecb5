"""Benchmarks of public and staff pages, and of importing pages."""
