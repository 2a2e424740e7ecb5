"""The integrity check, and the ledger and change history in readable form."""
