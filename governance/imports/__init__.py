"""Import past decisions from CSV and meetings from Modern.gov."""
