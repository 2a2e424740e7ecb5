"""Import a Word file as a new page, or as the next version of a draft."""
