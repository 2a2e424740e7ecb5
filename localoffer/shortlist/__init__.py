"""My list: the listings and guides that a visitor saves, stored in a cookie."""
