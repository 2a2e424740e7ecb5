"""Corrections to an approved text that do not change its meaning, and so need no decision."""
