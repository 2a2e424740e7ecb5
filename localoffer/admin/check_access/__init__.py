"""Check access: a venue’s accessibility on one grid, with suggestions from its listings’ text."""
