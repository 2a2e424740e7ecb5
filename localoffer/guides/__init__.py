"""Import and export guides as Markdown files."""
