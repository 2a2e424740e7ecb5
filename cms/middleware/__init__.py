"""Site-wide middleware."""
