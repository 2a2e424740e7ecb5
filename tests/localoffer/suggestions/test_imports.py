"""Imports that accept suggestions, and the imports that follow them."""

import json
from io import StringIO
from pathlib import Path
from typing import Any

import pytest
from django.core.management import call_command
from django.test import Client
from django.urls import reverse

from cms.models import User
from localoffer.imports.actions.apply import apply, set_row_choice
from localoffer.imports.actions.plan import create_plan, plan_scheduled_imports, populate_plan
from localoffer.imports.actions.run import ImportCounts, import_services
from localoffer.imports.actions.undo import undo
from localoffer.imports.formats.unsure import unsure_session
from localoffer.imports.term_mapping import Terms
from localoffer.models import Choice, ImportPlan, Rhythm, Service, Source
from signpost import settable_clock

pytestmark = pytest.mark.usefixtures("council")
MESSY = Path(__file__).parents[1] / "data" / "messy_directory"
SUGGESTED = ("activity", {"things-to-do"}, ["LO30", "LO44"])
EVENING = {"freq": "WEEKLY", "byday": "TU", "opens_at": "18:00", "closes_at": "19:00"}
BARE: tuple[str, set[str], list[str]] = ("service", set(), [])


def _row(*categories: str, **values: Any) -> dict[str, Any]:
    attributes = [{"taxonomy_term": {"name": name}} for name in categories]
    return {"id": "1", "name": "SEN judo club", "status": "active", "attributes": attributes} | values


def _import(row: dict[str, Any], *, accept: bool = True) -> ImportCounts:
    return import_services([row], source="Feed", accept_suggestions=accept)


def _stored() -> tuple[str, set[str], list[str]]:
    service = Service.objects.get(source="Feed")
    return service.kind, set(service.terms.values_list("term__code", flat=True)), service.statutory


def test_an_untidy_directory_gets_types_and_topics() -> None:
    options = {"accept_suggestions": True, "stdout": StringIO(), "stderr": StringIO()}
    call_command("import_services", str(MESSY / "outpost.json"), **options)
    with pytest.raises(SystemExit):  # one row has no name
        call_command("import_services", str(MESSY / "table.csv"), **options)

    records = json.loads((MESSY / "expected.json").read_text())["records"]
    names = Service.objects.values_list("name", flat=True)
    activities = set(names.filter(kind__in=("activity", "event")))
    assert activities >= {*records["activity"], *records["fortnightly"], "Dads & Bacon Rolls", "Teasel Garden Circle"}
    assert activities.isdisjoint(records["not-activity"])
    for topic in ("short-breaks-and-respite", "schools-and-colleges", "health-and-therapies", "things-to-do"):
        tagged = set(names.filter(terms__term__code=topic))
        assert tagged >= set(records[f"topic:{topic}"])
        assert topic == "things-to-do" or tagged.isdisjoint(records["decoy"])


def test_an_earlier_listing_gains_suggestions_that_can_be_undone(admin_user: User) -> None:
    _import(_row(), accept=False)
    assert _stored() == BARE

    assert _import(_row()).changed == 1
    assert _stored() == SUGGESTED

    undo(plan=ImportPlan.objects.latest("pk"), by=admin_user)
    assert _stored() == BARE
    _import(_row())
    assert _stored() == SUGGESTED


@pytest.mark.parametrize("accept", [True, False])
def test_suggestions_stay_until_the_source_states_its_own(accept: bool) -> None:
    _import(_row())
    assert _import(_row(), accept=accept).unchanged == 1

    _import(_row("Autism", name="Oaks"), accept=accept)
    assert _stored() == ("activity", {"things-to-do", "autism"}, ["LO30", "LO44"])

    _import(_row(send={"kind": "service", "statutory": ["LO30"]}), accept=accept)
    assert _stored() == ("service", {"things-to-do"}, ["LO30"])


@pytest.mark.parametrize("accept", [True, False])
def test_removed_suggestions_do_not_return(accept: bool) -> None:
    _import(_row())
    Service.objects.update(kind="service", statutory=[])
    Service.objects.get(source="Feed").terms.get().delete()

    _import(_row("Autism", "Sport"), accept=accept)

    assert _stored() == ("service", {"autism"}, [])


def test_a_topic_that_an_editor_removed_is_not_suggested(admin_user: User) -> None:
    _import(_row("Things to do"), accept=False)
    link = Service.objects.get(source="Feed").terms.get()
    link._history_user = admin_user
    link.delete()

    _import(_row("Sport"))

    assert _stored() == ("activity", set(), [])


def test_suggestions_skipped_in_a_review_are_not_made_again() -> None:
    _import(_row(), accept=False)
    plan = populate_plan(create_plan(source=Source.objects.get(name="Feed"), accepts_suggestions=True), [_row()])
    row = plan.rows.get()
    set_row_choice(row, choice=Choice.TAKE, taken={"suggested.kind"})
    row.save()
    apply(plan=plan, by=None)

    assert _import(_row()).unchanged == 1
    assert _stored() == ("activity", set(), [])


def test_a_scheduled_import_follows_the_last_one(monkeypatch: pytest.MonkeyPatch) -> None:
    _import(_row())
    Source.objects.filter(name="Feed").update(feed="https://example.org/feed", rhythm=Rhythm.DAILY, last_read_on=None)
    feed = [_row(), _row(id="2", name="Chess club")]
    monkeypatch.setattr("localoffer.imports.actions.plan.rows", lambda *args, **kwargs: feed)

    [plan] = plan_scheduled_imports(today=settable_clock.today())
    apply(plan=plan, by=None)

    assert plan.changed == 0
    assert Service.objects.filter(source="Feed", kind="activity").count() == 2


def test_a_category_that_a_mapping_ignores_suggests_nothing() -> None:
    import_services([_row("Health", name="Oaks")], source="Feed", terms=Terms({"Health": ""}), accept_suggestions=True)

    assert _stored() == BARE


def test_a_suggested_need_is_stored_and_outlasts_a_change_of_topic() -> None:
    _import(_row(name="Deaf Youth Club"))
    _import(_row("Things to do", name="Deaf Youth Club"), accept=False)

    assert Service.objects.about("need", ["deaf-and-hearing"]).get().name == "Deaf Youth Club"


def test_a_session_that_waits_to_be_checked_makes_a_club() -> None:
    _import(_row(name="Oaks", schedules=[unsure_session("Most weeks", [EVENING], "Which weeks?")]))

    assert _stored()[0] == "activity"


def test_sessions_that_the_default_type_hides_are_reported(admin_client: Client) -> None:
    feed = [
        _row(name="Oaks", schedules=[EVENING]),
        _row(id="2", name="Elms", schedules=[EVENING], send={"kind": "service"}),
        _row(id="3", name="Firs", schedules=[EVENING | {"byday": "MO,TU,WE,TH,FR", "opens_at": "09:00"}]),
    ]
    plan = populate_plan(create_plan(source=Source.objects.create(name="Feed")), feed)
    response = admin_client.get(reverse("imports:plan", args=[plan.pk]), {"without": "type"})
    assert "Show listings left out by their type" in response.text
    assert [row.name for row in response.context["rows"]] == ["Oaks"]

    import_services(feed, source="Feed")
    assert ImportPlan.objects.latest("pk").trouble.startswith("Oaks: Type")


def test_sessions_that_get_no_suggested_type_give_a_warning() -> None:
    warnings: list[str] = []
    row = _row(name="Oaks", description="Benefits advice", schedules=[EVENING])
    import_services([row], source="Feed", warn=warnings.append, accept_suggestions=True)

    assert [line.split(": ")[:2] for line in warnings] == [["warning Oaks", "Type"]]


@pytest.mark.parametrize(
    ("name", "categories", "kind"),
    [
        ("Dads’ walking club", ["Support group"], "support_group"),
        ("Dads’ walking club", ["Peer support"], "support_group"),
        ("Dads’ walking club", ["Support group", "Things to do"], "activity"),
        ("Carers’ helpline", ["Support group"], "helpline"),
    ],
)
def test_a_sources_support_group_stays_one(name: str, categories: list[str], kind: str) -> None:
    _import(_row(*categories, name=name, schedules=[EVENING]))

    assert _stored()[0] == kind
