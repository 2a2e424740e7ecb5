"""Offer a workshop, a draft strategy or a plan the priorities that were typed in one of the others."""
