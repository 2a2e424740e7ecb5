"""Committees and boards, their members and their officers."""
