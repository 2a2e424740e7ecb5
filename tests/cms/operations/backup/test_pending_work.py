from django.utils import timezone
from django_tasks_db.models import DBTaskResult, get_date_max

from cms.operations.backup import restore
from signpost.background.tasks import EMAIL_QUEUE


def test_queued_email_is_discarded_and_other_tasks_stay(db):
    for queue in (EMAIL_QUEUE, "default"):
        DBTaskResult.objects.create(queue_name=queue, args_kwargs={}, run_after=get_date_max())

    warnings = restore.reset_background_work(timezone.now())

    assert len(warnings) == 1
    assert list(DBTaskResult.objects.values_list("queue_name", flat=True)) == ["default"]
