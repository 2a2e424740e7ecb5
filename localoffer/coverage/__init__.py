"""The checklist of what the law requires a Local Offer to cover."""
