"""Caching that every process invalidates together, through a version stored for each database table."""
