"""My list: the listings that a visitor saves, stored in a cookie."""
