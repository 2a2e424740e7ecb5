"""Staff accounts: invitations, the user admin, and the audit history of account changes."""
