"""Decisions, their conditions and what happened to them later."""
