"""Functions that correct or discard a record."""
