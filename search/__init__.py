"""The search engine. Other apps register their documents with it; it imports none of them."""
