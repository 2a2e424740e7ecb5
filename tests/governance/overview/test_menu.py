"""The governance menus and the Registers index."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from cms.sitemaps import IndexSitemap
from governance.bodies.actions import appointments
from governance.meetings.forward_plan import selectors as forward_plan
from governance.meetings.forward_plan.actions import plan_decision
from governance.models import Override, Post
from governance.privacy.actions import dispose
from governance.ui import site
from tests import accounts
from tests.factories import governance as making

pytestmark = pytest.mark.django_db


def test_each_register_is_in_either_the_index_or_a_menu(clerk):
    making.cabinet()
    index = clerk.get(reverse("governance_admin:registers")).context["sections"]
    in_index = {url for section in index.values() for _, url, _ in section}
    submenus = (site.governance_menu, site.information_governance_menu)
    in_menu = {item.url for submenu in submenus for item in submenu.build_menu().registered_menu_items}

    assert in_index.isdisjoint(in_menu)
    assert in_index | in_menu >= {register.get_url("index") for register in site.get_registers()}


def test_the_information_governance_menu_is_hidden_from_editors(clerk):
    more = reverse("more-index")
    audit_trail = reverse("governance_admin:ledger")

    assert audit_trail in clerk.get(more).text
    assert audit_trail not in accounts.signed_in("Editor").get(more).text


def find_executive_links(clerk, client):
    """Return whether each link to the forward plan or the call-ins is there."""
    registers = clerk.get(reverse("governance_admin:registers")).text
    home = accounts.signed_in("Scrutiny officer").get("/admin/").text
    public_pages = [client.get(url).text for url in ("/strategies/", "/bodies/")]
    return {
        reverse("forward_plan_register:index") in registers,
        reverse("call_ins_register:index") in registers,
        reverse("call_ins_register:index") in home,
        "forward-plan" in str(IndexSitemap().items()),
        *(reverse("governance:forward-plan") in page for page in public_pages),
    }


def test_the_forward_plan_and_call_ins_are_not_offered_without_an_executive(clerk, client):
    assert find_executive_links(clerk, client) == {False}


def test_an_executive_brings_the_forward_plan_and_call_ins(clerk, client):
    making.cabinet()

    assert find_executive_links(clerk, client) == {True}


@pytest.mark.parametrize("was_used", [True, False])
def test_the_forward_plan_outlasts_the_executive_only_if_it_was_used(was_used):
    cabinet = making.cabinet()
    today = timezone.localdate()
    if was_used:
        plan_decision(body=cabinet.body, title="Short breaks", decide_from=today, by=cabinet.clerk)
    appointments.end(dated=cabinet.body.terms.get(), on=today, by=making.BY)

    assert forward_plan.is_in_use(today + timedelta(days=1)) is was_used


def test_a_clerk_sees_legal_holds_and_exceptions_once_there_is_one(cast, clerk):
    holds = reverse("holds_register:index")
    exceptions = reverse("overrides_register:index")
    board = making.board("Transport Board")
    item = making.item(board)
    monitoring_officer = making.council_officer(Post.MONITORING_OFFICER)
    before = clerk.get(reverse("more-index")).text

    dispose.place_hold(subject=item.meeting, reason="An inquiry.", by=monitoring_officer)
    making.override(item, board.clerk, Override.Duty.RECORD, asked_by=board.lead, by=monitoring_officer)

    after = clerk.get(reverse("more-index")).text
    assert holds not in before
    assert exceptions not in before
    assert holds in after
    assert exceptions in after
