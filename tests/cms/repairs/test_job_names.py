from django.utils import timezone

from cms.models import JobRun
from cms.repairs.names import rename_jobs


def test_a_renamed_job_keeps_its_due_time_and_last_result(db):
    old = JobRun.objects.create(name="look_after_listings", due_at=timezone.now(), failures=2)

    rename_jobs()

    new = JobRun.objects.get(name="maintain_listings")
    assert (new.pk, new.due_at, new.failures) == (old.pk, old.due_at, 2)
