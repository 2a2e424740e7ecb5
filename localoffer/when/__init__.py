"""Read when sessions run: `words` and `tokens` find the typed parts, `grammar` joins them, `reader` gives sessions."""
