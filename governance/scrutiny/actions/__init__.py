"""Call in a decision, and record recommendations and responses."""
