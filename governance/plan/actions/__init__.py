"""Functions that change the action plan."""
