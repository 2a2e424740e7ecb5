"""Demo data for the Local Offer's features."""
