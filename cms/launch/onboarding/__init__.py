"""Admin screens for a new site: the set-up checklist, the usual boards and adding people."""
