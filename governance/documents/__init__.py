"""Documents, drafts, editions and the snapshots that boards approve. An edition's own pages are in `overview`."""
