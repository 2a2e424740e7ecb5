"""Provider self-service: claim a listing, sign in by link and request changes."""
