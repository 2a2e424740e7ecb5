"""Convert the content area of an old page to the blocks of a new one."""
