"""One form that creates the usual boards."""
