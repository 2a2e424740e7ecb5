"""Admin screens for the read-only registers, which each feature declares in its `registers.py`."""
