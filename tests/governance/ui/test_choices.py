"""A form does not offer what its action would refuse."""

from types import SimpleNamespace

import pytest
from bs4 import BeautifulSoup
from django.utils import timezone

from governance.approvals.actions.submit import submit_edition
from governance.approvals.admin.forms import SubmitPrivatelyForm
from governance.bodies.actions import registers
from governance.coproduction.consultations.admin.circulations import NewCirculationForm
from governance.coproduction.consultations.admin.forms import NewConsultationForm
from governance.decisions.admin.decision_forms import FormalitiesForm, InterestForm
from governance.decisions.admin.forms import LinkForm, OverrideForm
from governance.documents.admin.forms import StartDraftForm
from governance.meetings.actions.work_programme import refer_item
from governance.meetings.admin.work_programme import ReferForm
from governance.meetings.forward_plan.actions import plan_decision
from governance.models import Access, Consultation, Membership, Post, Route
from governance.rules.types import Formalities, Privacy
from tests.factories import governance as making
from tests.governance.support import approval_rounds

pytestmark = pytest.mark.django_db


def list_offered(form, name):
    options = BeautifulSoup(str(form[name]), "lxml").select("option")
    return [int(option["value"]) for option in options if option["value"]]


def request_by(person):
    return SimpleNamespace(user=person.user, GET={})


@pytest.mark.parametrize("form_class", [NewCirculationForm, NewConsultationForm])
def test_an_exempt_draft_is_not_offered_for_comment(form_class):
    cast = approval_rounds.boards()
    exempt = approval_rounds.draft(cast)
    privacy = Privacy(access=Access.NOT_FOR_PUBLICATION, closed_reason="Prices")
    submit_edition(edition=exempt, route=cast.route, privacy=privacy, public_title="X", by=cast.lead)

    form = form_class(about=Consultation(), request=request_by(cast.lead))
    assert list_offered(form, "edition") == []
    assert "exempt" in form.fields["edition"].help_text

    public = approval_rounds.draft(cast, slug="2027")
    form = form_class(about=Consultation(), request=request_by(cast.lead))
    assert list_offered(form, "edition") == [public.pk]


def test_a_route_with_no_stages_is_not_offered():
    cast = approval_rounds.boards()
    registers.save_record(row=Route(name="Unfinished"), by=making.BY)

    assert list_offered(SubmitPrivatelyForm(about=approval_rounds.draft(cast)), "route") == [cast.route.pk]


def test_a_lead_officer_starts_drafts_only_for_their_own_boards():
    cast = approval_rounds.boards()
    own = approval_rounds.draft(cast).document
    making.draft(making.board("Another board"), slug="other")

    form = StartDraftForm(user=cast.lead.user)

    assert set(list_offered(form, "overseen_by")) == {cast.board.pk, cast.wellbeing.pk}
    assert list_offered(form, "document") == [own.pk]


def test_an_item_is_not_offered_to_its_own_body_or_one_that_has_it():
    sender, has_it, other = (making.board(name) for name in ("Sender", "Has it", "Other"))
    item = making.item(sender)
    refer_item(agenda_item=item, to=has_it.body, by=sender.clerk)

    assert list_offered(ReferForm(about=item), "to") == [other.body.pk]


def test_a_used_forward_plan_entry_is_offered_only_to_correct_its_decision():
    cabinet = making.cabinet()
    today = timezone.localdate()
    entry = plan_decision(body=cabinet.body, title="The lease", is_key=False, decide_from=today, by=cabinet.clerk)
    decision = making.record(
        cabinet, making.item(cabinet), formalities=Formalities(planned=entry), reasons="Needed.", alternatives="None."
    )

    assert list_offered(FormalitiesForm(body=cabinet.body, replaces=None), "planned") == []
    assert list_offered(FormalitiesForm(body=cabinet.body, replaces=decision), "planned") == [entry.pk]


def test_only_a_monitoring_officer_is_offered_as_granting_a_dispensation():
    officer = making.council_officer(Post.MONITORING_OFFICER)
    form = InterestForm(meeting=making.item(making.board()).meeting, members=Membership.objects.all())

    assert list_offered(form, "dispensation_by") == [officer.pk]


def test_an_officer_is_not_offered_an_exception_for_themselves():
    board = making.board()

    offered = list_offered(OverrideForm(about=making.item(board), request=request_by(board.clerk)), "person")

    assert board.lead.pk in offered
    assert board.clerk.pk not in offered


def test_a_link_is_not_offered_to_a_chair_who_cannot_receive_it():
    board = making.board()
    decision = making.record(board, making.item(board))
    assert list_offered(LinkForm(about=decision), "person") == [board.chair.pk]

    board.chair.user.is_active = False
    board.chair.user.save()

    assert list_offered(LinkForm(about=decision), "person") == []
