"""The ledger, stored files, permissions, redaction and emails, which every feature uses."""
