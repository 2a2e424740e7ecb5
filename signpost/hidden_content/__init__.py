"""Find what a file holds that its author may not mean to publish, and ask before it becomes public."""
