"""Back up a running site to one archive, and restore it into an empty site."""

JOB_NAME = "backup"
