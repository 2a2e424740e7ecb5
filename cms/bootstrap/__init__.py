"""Everything that `manage.py set_up` creates for an empty site."""
