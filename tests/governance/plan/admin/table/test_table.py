"""The plan's table: its rows, filters, links and export."""

from datetime import timedelta
from io import BytesIO

import pytest
from bs4 import BeautifulSoup
from django.http import QueryDict
from django.urls import reverse
from openpyxl import load_workbook

from governance.core.redaction.actions import withhold
from governance.models import Post, Seat
from governance.plan import selectors
from governance.plan.actions import amendments, progress
from governance.plan.admin.table import FilterForm, load_rows, sort_rows
from tests.factories import governance as making
from tests.governance.plan.rounds.conftest import module_data, send
from tests.governance.support import large_plans, officers

__all__ = ["module_data", "send"]  # imported fixtures


@pytest.fixture
def url(plan):
    return reverse("plan_admin:year", args=[plan.year.pk])


def find_link(response, text):
    link = BeautifulSoup(response.text, "html.parser").find("a", string=text)
    return link["href"] if link else None


def add_action(cast, plan, **values):
    values = {"title": "Children’s hub", "due_on": plan.year.ends_on, "reason": "Asked"} | values
    return amendments.add_action(priority=plan.priority, by=cast.lead, **values).action


def list_references(rows):
    return [row.action.reference for row in rows]


def test_filters_combine_and_columns_sort(cast, plan, send):
    progress.add_update(action=plan.action, status="complete", text="Ten employers joined.", by=cast.lead)
    send()
    add_action(cast, plan)
    amendments.withdraw_action(action=add_action(cast, plan, title="Old"), reason="Merged", by=cast.lead)
    priorities = selectors.priorities_with_progress(plan.year, plan.year.ends_on + timedelta(1))
    rows = load_rows(plan.year, priorities)

    def build_form(query):
        return FilterForm(QueryDict(query), plan=priorities, rows=rows)

    expected = {
        "status=complete": ["1.1"],
        "status=waiting": ["1.2"],
        "status=update_due": ["1.3"],
        "status=withdrawn": ["1.4"],
        "status=late": ["1.2", "1.3"],
        "status=overdue": ["1.2", "1.3"],
        "status=overdue&owner=none": ["1.3"],
        "q=EMPLOYERS olu": ["1.1"],
        "q=children's": ["1.3"],
        "q=vacant": [],  # in the unreviewed update
    }
    assert {query: list_references(build_form(query).filter_rows()) for query in expected} == expected
    assert ("late", "Late", 1) in build_form("owner=none&status=red").count_statuses()
    assert list_references(sort_rows(rows, "owner")) == ["1.2", "1.1", "1.3", "1.4"]
    assert list_references(sort_rows(rows, "-status")) == ["1.4", "1.1", "1.2", "1.3"]
    assert list_references(sort_rows(rows, "updated"))[-1] == "1.1"
    for name in ("owner", "priority", "status"):
        form = build_form(f"{name}={'9' * 30}")
        assert form.has_error(name, "invalid_choice")
        assert form.filter_rows() == []


def test_updating_and_reassigning_return_to_the_same_rows(lead, plan, url):
    filtered = f"{url}?owner={plan.nurse.pk}&q=speech+%26&ordering=-due"
    place = f"{filtered}#action-{plan.therapy.pk}"
    update_url = find_link(lead.get(filtered), "Update progress")

    assert lead.post(update_url, {"status": "red", "text": "No applicants.", "dated": plan.round.due_on}).url == place
    page = lead.get(filtered)
    row = BeautifulSoup(page.text, "html.parser").find(id=f"action-{plan.therapy.pk}")
    for text in ("1.2 Speech & language", "Nia Nurse", plan.therapy.due_text, "Red: off track", "No applicants."):
        assert text in row.text

    assert lead.post(find_link(page, "Change owner"), {"owner": plan.owner.pk}).url == place
    emptied = lead.get(filtered).context
    assert emptied["filters"].is_valid()
    assert emptied["rows"] == []


def test_a_form_returns_only_to_a_path_on_this_site(lead, plan):
    for value in ("//example.org/", "nonsense"):
        form_url = reverse("plan_admin:owner", args=[plan.action.pk], query={"next": value})
        assert lead.post(form_url, {"owner": plan.nurse.pk}).url == reverse("plan_admin:action", args=[plan.action.pk])


def test_only_the_lead_reviews_from_the_row(lead, plan, send, url):
    send(text="Unreviewed", private_note="Confidential")
    reader = officers.signed_in(making.council_officer(Post.MONITORING_OFFICER), role="Lead officer")
    page = reader.get(url, {"status": "waiting"})
    assert list_references(page.context["rows"]) == ["1.2"]
    for text in ("Unreviewed", "Confidential", "Review update", "Update progress", "Change owner"):
        assert text not in page.text

    page = lead.get(url)
    assert all(text in page.text for text in ("Unreviewed", "Update progress", "Change owner"))
    review = lead.get(find_link(page, "Review update"))
    returned = lead.post(find_link(review, "Return to owner"), {"reason": "Say more."}, follow=True)
    assert [row.reporting for row in returned.context["rows"]] == ["update_due", "returned"]


def test_the_export_follows_the_filters_and_redaction(cast, lead, plan, url):
    progress.add_update(action=plan.action, status="red", text="=1+1", by=cast.lead)
    withhold(subject=plan.action, part="title", ground="personal", by=making.council_officer(Post.MONITORING_OFFICER))

    response = lead.get(url + find_link(lead.get(url, {"q": "internships"}), "Export table (Excel)"))
    lines = list(load_workbook(BytesIO(response.content), data_only=True).active.values)
    [cells] = lines[4:]
    row = dict(zip(lines[3], cells, strict=True))
    assert (row["Latest update"], row["Due date"].date()) == ("=1+1", plan.year.ends_on)
    assert row["Owner (sends updates)"] == "Olu Owner"
    assert "1 of 2 actions" in lines[1][0]
    assert "internships" not in str(lines)

    stranger = officers.signed_in(making.board("Schools Forum").lead, role="Lead officer")
    assert stranger.get(url, {"q": "internships"}).context["rows"] == []
    assert "internships" not in stranger.get(url).text


def test_queries_do_not_grow_with_rows(cast, lead, plan, send, url):
    def add_rows_and_count(number):
        for _ in range(number):
            action = add_action(cast, plan, owner=plan.nurse)
            progress.add_update(action=action, status="red", text="Late.", by=cast.lead)
            assert send(f"{plan.url}action-{action.pk}/").status_code == 302
        return [large_plans.count_queries(lead, each) for each in (url, f"{url}?export=xlsx")]

    lead.get(url)
    assert add_rows_and_count(1) == add_rows_and_count(2)


def test_the_export_does_not_name_a_redacted_member(cast, lead, plan, url):
    seat = making.member(cast.board, Seat.COUNCILLOR, "Bo Ray-Jones")
    progress.assign_owner(action=plan.action, owner=seat.person, by=cast.lead)
    withhold(subject=seat, ground="personal", by=making.council_officer(Post.MONITORING_OFFICER))

    text = str(list(load_workbook(BytesIO(lead.get(url, {"export": "xlsx"}).content)).active.values))
    assert "Nia Nurse" in text
    assert seat.person.name not in text


def test_the_responsible_post_is_not_shown_as_the_owners_job_title(lead, plan, url):
    page = lead.get(url)
    row = BeautifulSoup(page.text, "html.parser").find(id=f"action-{plan.action.pk}")

    assert "Responsible: Head of Skills" in row.th.text
    assert "Head of Skills" not in row.select_one("[data-label=Owner]").text
    assert "still name “Head of Skills”" in lead.get(find_link(page, "Change owner")).text
