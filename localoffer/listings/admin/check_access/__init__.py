"""Check access and booking: a venue’s accessibility and how to join its listings, suggested from their text."""
