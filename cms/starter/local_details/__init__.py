"""One form for the local details that the starter pages prompt for."""
