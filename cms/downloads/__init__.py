"""Download a page's latest draft as a Word file or PDF."""
