"""The read-only Open Referral UK 3.0 API (profile HSDS-UK-3.0)."""
