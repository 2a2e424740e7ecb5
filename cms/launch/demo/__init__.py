"""The demo council that `signpost demo` loads."""
