"""Files that need the editor’s decision: those on other hosts, and those of redirected pages."""
