"""Submit, moderate and respond to comments."""
