"""The demo council that `manage.py demo` loads."""
