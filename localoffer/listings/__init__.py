"""A listing's public page, cards, dates, freshness and change log."""
