"""The production web server, behind `signpost serve`."""
