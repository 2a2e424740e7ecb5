"""Adapters for the names in `signpost/renamed.csv` that need more than an alias. Signpost itself calls none of them."""
