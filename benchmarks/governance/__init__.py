"""Benchmarks of decisions, packs, plans, indicators and the ledger."""
