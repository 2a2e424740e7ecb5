"""The weekly email, which lists the tasks that are due from one person."""
