"""Benchmarks of search, on generated listings."""
