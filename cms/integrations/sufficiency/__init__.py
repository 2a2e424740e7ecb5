"""The report on specialist places, and recording their total as an indicator reading."""
