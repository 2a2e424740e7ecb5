"""Put right wrong wording, and records that were made by accident."""
