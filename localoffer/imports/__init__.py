"""Import listings from other directories and from spreadsheets."""
