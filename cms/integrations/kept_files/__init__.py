"""The text of papers and other governance files, for the admin's search and the subject access search."""
