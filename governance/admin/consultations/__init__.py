"""Admin views for public consultations and their comments."""
