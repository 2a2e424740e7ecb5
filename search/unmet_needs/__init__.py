"""Anonymous counts of what families could not find, and the report on them."""
