"""Add the starter pages to a new site, and read and publish them. `cms.starter` maintains them afterwards."""
