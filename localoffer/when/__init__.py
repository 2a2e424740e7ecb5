"""Read when sessions run: `tokens` finds the typed parts, `grammar` joins them, `reader` gives sessions."""
