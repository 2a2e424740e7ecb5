"""Boards, meetings, approvals and decisions, recorded in a tamper-evident ledger."""

from signpost import renamed

renamed.install()
