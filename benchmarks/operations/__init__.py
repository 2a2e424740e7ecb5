"""Benchmarks of setting up and serving a site."""
