"""Parse dates, days, times and school holidays."""
