"""Running a site in production: the server, the worker, backups, logs and the status page."""
