"""The public pages of strategies and their editions."""
