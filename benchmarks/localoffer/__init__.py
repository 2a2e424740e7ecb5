"""Benchmarks of the directory's pages and imports."""
