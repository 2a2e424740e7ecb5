"""Redaction, subject access, rectification, erasure, retention and legal holds."""
