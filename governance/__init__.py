"""Boards, meetings, approvals and decisions, recorded in a tamper-evident ledger."""
