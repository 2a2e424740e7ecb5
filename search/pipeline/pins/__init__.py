"""Find the results that go first, whatever their score."""
