"""Claims, change requests and trusted status."""
