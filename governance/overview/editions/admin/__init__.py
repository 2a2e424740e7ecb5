"""The officers' and editors' screens for an edition: starting it, its page, its history and submitting it."""
