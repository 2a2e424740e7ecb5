"""Reports compiled from the governance data: the scrutiny briefing note, highlight report and inspection pack."""
