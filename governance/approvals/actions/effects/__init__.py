"""The effects of a decision on its edition. Actions call these inside their transaction, after validating."""
