"""Demand and sufficiency indicators: readings, imports and charts."""
