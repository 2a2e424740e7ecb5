"""Models for the action plan, indicators, evidence and reports."""
