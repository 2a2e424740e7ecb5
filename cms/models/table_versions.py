"""Storage for `signpost.caching.table_versions`."""

from django.db import models


class TableVersion(models.Model):
    """A random value that is replaced whenever a row of the named table changes."""

    name = models.CharField(max_length=200, primary_key=True)
    version = models.CharField(max_length=16)

    class Meta:
        default_permissions = ()

    def __str__(self) -> str:
        return self.name
