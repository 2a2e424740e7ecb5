"""Request, answer and chase a check; confirm, flag or hide a listing."""
