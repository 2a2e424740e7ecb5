"""Record, confirm, amend and publish decisions."""
