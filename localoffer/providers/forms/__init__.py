"""The forms that providers fill in."""
