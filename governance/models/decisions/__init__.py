"""Models for decisions, their confirmation and their publication."""
