"""Search the rest of the site: its pages, strategies, consultations and glossary."""
