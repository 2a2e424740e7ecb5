"""The public pages for strategies, decisions, meetings and bodies."""
