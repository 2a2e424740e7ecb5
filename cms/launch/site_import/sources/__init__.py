"""Read the pages and files of an old website, from the web or from a saved copy."""
