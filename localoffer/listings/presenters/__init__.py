"""Data for a listing's public page, with one module for each section.

A confidential venue shows only its area. A question that was never asked is shown as unknown, never as "no".
"""
