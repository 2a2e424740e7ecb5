"""Let editors put a page or a listing first for given searches."""
