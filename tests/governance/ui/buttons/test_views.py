"""The view that runs an action through its form, or shows its blocking errors instead."""

import inspect
from datetime import timedelta

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from django.utils import timezone

from governance.exceptions import ActionError
from governance.meetings.admin.papers import AttachPaperView
from governance.models import KeptFile
from governance.states import EditionState, Outcome
from governance.ui.buttons import registry as action_registry
from governance.ui.buttons.base import RecordActionView
from tests.factories import governance as making
from tests.governance.support import officers
from tests.governance.support.action_forms import action_url, today
from tests.governance.support.officers import signed_in

pytestmark = pytest.mark.django_db


@pytest.fixture(scope="module")
def module_data(submitted_edition_data):
    return submitted_edition_data


def test_blocking_errors_also_reject_a_direct_post(send_board, wellbeing, edition, board_clerk):
    making.decide(send_board, edition)
    making.decide(wellbeing, edition, effective_on=timezone.localdate() + timedelta(days=1))

    with making.clock(timezone.now() + timedelta(days=2)):
        sent = board_clerk.post(action_url("edition", edition, "into-force"))

    assert "Only the lead officer of the SEND Board" in officers.text(sent)
    edition.refresh_from_db()
    assert edition.state == EditionState.ADOPTED


def test_blocking_errors_replace_the_form(send_board, wellbeing):
    decision = making.record(send_board, making.item(send_board))
    stranger = signed_in(wellbeing.clerk, "Governance officer")

    page = officers.text(stranger.get(action_url("decision", decision, "publish")))

    assert "Only the clerk of the SEND Board can do this" in page


def test_input_is_preserved_on_error(send_board, board_clerk):
    sent = board_clerk.post(
        action_url("body", send_board.body, "decide"),
        {
            "title": "The lease",
            "basis": "chairs_action",
            "outcome": Outcome.APPROVED,
            "wording": "Approved as it was put.",
            "decided_by": send_board.chair.pk,
            "decided_on": today(),
            "access": "open",
        },
    )

    assert sent.status_code == 422
    assert "Approved as it was put." in officers.text(sent)
    assert "Give the authority for this decision" in officers.text(sent)


def test_each_view_names_its_record_as_its_functions_do():
    for kind, views in action_registry.ACTIONS.items():
        record = action_registry.MODELS[kind]()
        for view_class in views.values():
            if view_class.get_arguments is not RecordActionView.get_arguments:
                continue
            arguments = view_class(object=record, by=None).get_arguments()
            functions = [getattr(view_class, "action", None), view_class.validator]
            for function in filter(None, functions):
                assert set(arguments) <= set(inspect.signature(function).parameters), view_class


def test_a_refused_form_from_the_record_page_opens_with_its_error(send_board, wellbeing):
    meeting = making.item(send_board).meeting
    stranger = signed_in(wellbeing.clerk, "Governance officer")

    sent = stranger.post(action_url("meeting", meeting, "add-recurring"))

    assert sent.status_code == 422
    assert "Only the clerk of the SEND Board" in sent.context["form"].non_field_errors()[0]


def test_unknown_action_returns_404(board_clerk, send_board):
    assert (
        board_clerk.get(reverse("governance_admin:act", args=["body", send_board.body.pk, "delete"])).status_code == 404
    )


def test_an_upload_is_not_kept_if_its_action_is_refused(send_board, board_clerk, monkeypatch):
    def refuse(*, file, **values):
        raise ActionError([f"Stored as {file.name}, then refused."])

    monkeypatch.setattr(AttachPaperView, "action", staticmethod(refuse))
    item = making.item(send_board, held=False)
    upload = SimpleUploadedFile("costs.txt", b"Ten pounds.")

    sent = board_clerk.post(action_url("item", item, "paper"), {"title": "Costs", "access": "open", "file": upload})

    assert sent.context["form"].non_field_errors() == ["Stored as costs.txt, then refused."]
    assert not KeptFile.objects.filter(name="costs.txt").exists()
