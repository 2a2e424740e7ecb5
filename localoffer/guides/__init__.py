"""Import and export guides as Markdown files, and offer their letters to download."""
