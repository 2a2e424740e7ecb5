"""Parsers for the values in spreadsheet cells. Each returns nothing unless it understands the whole cell."""
