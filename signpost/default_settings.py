"""Defaults that depend on how Signpost was started. Apply them before Django reads its settings."""

import os

import environ

from signpost.resources import site_directory


def use_queue_by_default() -> None:
    """For a web server or the worker. Other commands run tasks at once, because there may be no worker."""
    environ.Env.read_env(site_directory() / ".env")  # first, so that its TASKS beats the default
    os.environ.setdefault("TASKS", "database")
