"""Create editions, take snapshots, and record implications and reviews."""
