"""Embeddings and classifiers that match a query by meaning."""
