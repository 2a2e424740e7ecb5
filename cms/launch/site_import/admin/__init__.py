"""The admin screens for importing an old website."""
