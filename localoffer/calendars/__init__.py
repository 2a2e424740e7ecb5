"""A session that takes its dates from its provider’s iCalendar feed."""
