"""The demo's action plans: the annual ones, and a three-year plan with reporting rounds."""
