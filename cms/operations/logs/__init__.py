"""Logs and error emails. Django loads these modules before the apps, so they must not import models."""
