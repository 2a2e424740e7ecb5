"""One recogniser for each type of filter that a query can express."""
