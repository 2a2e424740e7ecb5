"""Screens that span features: an edition's pages, the home page, the tracker, a brief, hand-over and the menus."""
