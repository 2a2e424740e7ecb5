"""Submit an edition, advance it to the next stage and adopt it."""
