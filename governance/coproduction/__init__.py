"""Engagement with stakeholder groups, feedback themes and "You said, we did" responses."""
