#!/usr/bin/env python
"""The `signpost` command, for a checkout. Run `python manage.py help` to list the commands."""

from signpost.cli import main

if __name__ == "__main__":
    main()
