"""Detect text that suggests somebody is in danger, and choose the urgent contacts to show."""
