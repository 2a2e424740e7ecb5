"""Compare two rendered texts. Start with `engine.compare_html()`."""
