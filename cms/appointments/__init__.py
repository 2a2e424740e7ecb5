"""Add members and officers to boards, and appoint the statutory officers, with an account for each."""
