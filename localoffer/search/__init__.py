"""The search page and API, and the documents that listings and guides add to the index."""
