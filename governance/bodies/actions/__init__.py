"""Maintain bodies, people, terms of reference, seats and appointments."""
