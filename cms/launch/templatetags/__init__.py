"""Template tags for the launch screens."""
