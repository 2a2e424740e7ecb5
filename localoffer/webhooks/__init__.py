"""Tell API clients about changed listings, by webhook and change feed."""
