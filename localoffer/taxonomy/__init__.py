"""Categories: the vocabularies and terms that classify listings and guides."""
