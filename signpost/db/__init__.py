"""Django's database backends, extended to keep table versions (`signpost.caching.table_versions`)."""
