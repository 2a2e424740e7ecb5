"""Hide exempt, withheld and erased text as rows are loaded, according to who is reading."""
