"""Write the blocks of a guide as Markdown."""
