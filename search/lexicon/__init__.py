"""Word lists: synonyms, word frequencies and typo costs."""
