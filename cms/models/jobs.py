"""The latest run of each background job."""

from django.db import models


class JobRun(models.Model):
    """A job's next due time and its latest run. Workers claim a run by updating this row."""

    name = models.CharField(max_length=200, unique=True)
    due_at = models.DateTimeField(null=True, blank=True)
    # Another worker may take over the job after this time, because its worker has stopped.
    locked_until = models.DateTimeField(null=True, blank=True)
    started_at = models.DateTimeField(null=True, blank=True)
    finished_at = models.DateTimeField(null=True, blank=True)
    succeeded_at = models.DateTimeField(null=True, blank=True)
    failures = models.PositiveIntegerField(default=0, help_text="Failed runs since the last success.")
    summary = models.TextField(blank=True)

    class Meta:
        default_permissions = ()

    def __str__(self) -> str:
        return self.name
