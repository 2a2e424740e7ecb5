"""Adding to the work programme and removing from it."""

import pytest
from django.urls import reverse

from governance.models import WorkItem
from tests import accounts
from tests.governance.support import officers
from tests.governance.support.registers import module_data, register_url

__all__ = ["module_data"]  # imported fixtures

pytestmark = pytest.mark.django_db


def test_the_clerk_adds_to_the_work_programme_and_drops_from_it(cast):
    clerk = officers.signed_in(cast.clerk)
    add = reverse("governance_admin:act", args=["body", cast.board.pk, "work"])
    assert add in officers.text(clerk.get(register_url("work-programme")))

    clerk.post(add, {"title": "Transport for under-fives", "purpose": "discuss"})
    planned = WorkItem.objects.get()
    shown = officers.text(clerk.get(reverse("governance_admin:record", args=["workitem", planned.pk])))
    clerk.post(reverse("governance_admin:act", args=["work", planned.pk, "remove"]), {"reason": "Done elsewhere."})

    assert "Remove from the work programme" in shown
    planned.refresh_from_db()
    assert planned.state == WorkItem.State.DROPPED
    assert add not in officers.text(accounts.signed_in("Auditor").get(register_url("work-programme")))
