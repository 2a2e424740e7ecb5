"""Find the title and the content of an old page, whatever its theme."""
