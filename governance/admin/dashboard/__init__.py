"""Each officer's tasks, and what is blocking an edition."""
