"""Withhold published text, and decide who may read exempt or withheld text."""
