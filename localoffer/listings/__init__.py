"""A listing’s public page, editing screens, bulk changes, access checks, dates and freshness."""
