"""Limit what a family loses when search misreads a query, or a listing leaves out a fact."""
