"""The officers' task after a restore."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from cms.operations.backup import restore_log
from governance.models import Post
from signpost.dates import format_date_time
from tests.factories import governance as making
from tests.governance.support import officers

pytestmark = pytest.mark.django_db

URL = "/admin/after-restore/"


def has_task(client):
    return f'href="{URL}"' in client.get(reverse("wagtailadmin_home")).text


def test_both_officers_have_the_task_until_one_confirms():
    first = officers.signed_in(making.council_officer(Post.DATA_PROTECTION_OFFICER), role="Data protection officer")
    second = officers.signed_in(making.council_officer(Post.MONITORING_OFFICER), role="Monitoring officer")
    assert not has_task(first)
    backed_up_at = timezone.now() - timedelta(days=3)

    restore_log.record_restore(backed_up_at)

    assert has_task(first)
    assert format_date_time(backed_up_at) in first.get(URL).text
    assert first.post(URL).context["form"].has_error("is_repeated", "required")
    assert has_task(second)

    first.post(URL, {"is_repeated": "on"})
    assert not has_task(second)
    assert second.get(URL).status_code == 302

    restore_log.record_restore(timezone.now())
    assert has_task(second)


def test_nobody_else_has_the_task_or_can_close_it():
    restore_log.record_restore(timezone.now())
    auditor = officers.signed_in(making.person("Ada", signs_in=True), role="Auditor")

    auditor.post(URL, {"is_repeated": "on"})

    assert not has_task(auditor)
    assert restore_log.get_unconfirmed_period()


def test_a_second_restore_keeps_the_first_ones_period_open():
    first = timezone.now() - timedelta(days=3)
    restore_log.record_restore(first)
    restore_log.record_restore(timezone.now())

    assert restore_log.get_unconfirmed_period().backed_up_at == first
