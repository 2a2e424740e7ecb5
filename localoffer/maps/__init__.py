"""Maps of search results, sessions and listings."""
