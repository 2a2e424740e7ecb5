"""Template filters for the governance admin."""
