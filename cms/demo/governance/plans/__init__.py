"""The demo's action plans: two annual ones, and a three-year plan with reporting rounds."""
