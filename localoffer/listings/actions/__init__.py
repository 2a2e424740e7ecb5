"""Suspend a listing or restore an earlier version."""
