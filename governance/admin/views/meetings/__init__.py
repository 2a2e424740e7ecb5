"""The meeting list and the page from which a clerk runs a meeting."""
