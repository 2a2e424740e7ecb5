"""One generic confirmation view, and the registry of actions that it serves."""
