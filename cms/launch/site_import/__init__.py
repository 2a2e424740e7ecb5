"""Import the pages and files of a council's old website."""
