"""The bases of staff screens, which every app shares."""
