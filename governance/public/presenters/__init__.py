"""Data prepared for the public templates."""
