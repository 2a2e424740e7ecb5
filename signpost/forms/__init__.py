"""Rules that every form follows."""
