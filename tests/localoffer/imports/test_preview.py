"""One preview takes an untidy directory from upload to published listings."""

import json
import re
from datetime import timedelta

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from localoffer.imports.actions.apply import apply
from localoffer.imports.actions.plan import create_plan, populate_plan
from localoffer.imports.forms import NewImportForm
from localoffer.imports.preview.presenters import Headline
from localoffer.listings.sessions import find_slots
from localoffer.models import Choice, Contact, ImportPlan, Service, ServiceTerm, Source, TermMapping
from localoffer.privacy.masking import masked
from localoffer.schedules.occurrences import HORIZON
from localoffer.schedules.school_calendar import school_calendar
from localoffer.schedules.slots import load_slots
from search.models import KnownPlace
from signpost import settable_clock
from tests.databases import ROOT
from tests.localoffer.support.editors import form_of
from tests.localoffer.support.feeds import a_service, run

pytestmark = pytest.mark.django_db

MESSY = ROOT / "tests/localoffer/data/messy_directory"
CLUB = a_service(
    attributes=[{"taxonomy_term": {"name": "Code Z9"}}],
    contacts=[{"name": "Karen Doyle", "phones": [{"number": "01632 960680"}]}],
)


def upload(editor, rows, **values):
    file = SimpleUploadedFile("clubs.json", json.dumps(rows).encode())
    return editor.post(reverse("imports:read"), {"file": file, **values}).url


def answer(editor, url, category="", **values):
    data = form_of(editor, url)
    data |= {name: category for name in data if name.startswith("category-")}
    return editor.post(url, data | values, follow=True)


def plan_table(rows, source="Table"):
    file = SimpleUploadedFile("table.csv", f"ID,Name,Postcode,Venue,Times,Phone,Ages\n{rows}\n".encode())
    return populate_plan(create_plan(source=Source.objects.create(name=source), file=file))


def test_answers_are_previewed_applied_remembered_and_undone(editor):
    url = upload(editor, [CLUB], source_name="Family feed")

    page = answer(editor, url, "topic:things-to-do", consent="publish", consent_basis="Sign-up form")
    assert not page.context["headline"].lacking["topic"]
    assert not TermMapping.objects.exists()

    editor.post(f"{url}apply/")
    assert ServiceTerm.objects.get().term.code == "things-to-do"
    assert Contact.objects.get().agreed_with == "Sign-up form"
    assert upload(editor, [CLUB], source=Source.objects.get().pk) == reverse("imports:index")

    editor.post(f"{url}undo/")
    assert not Service.objects.exists()
    assert not TermMapping.objects.exists()


def test_a_suggested_answer_is_counted_and_saved_without_being_touched(editor):
    club = a_service(attributes=[{"taxonomy_term": {"name": "Dance, drama and music"}}])
    url = upload(editor, [club], source_name="Family feed", accepts_suggestions="on")
    assert ImportPlan.objects.get().rows.get().facts["topics"] == ["Things to do"]

    editor.post(f"{url}apply/")

    assert TermMapping.objects.get().term.code == "things-to-do"


def test_an_answer_reaches_an_updated_listing_but_consent_does_not(editor):
    url = upload(editor, [CLUB | {"attributes": []}], source_name="Family feed")
    editor.post(f"{url}apply/")
    url = upload(editor, [CLUB], source=Source.objects.get().pk)

    answer(editor, url, "need:autism", consent="publish", consent_basis="Sign-up form")
    editor.post(f"{url}apply/")

    assert ServiceTerm.objects.get().term.code == "autism"
    assert not Contact.objects.get().is_public


def test_consent_needs_both_a_yes_and_a_basis(editor):
    url = upload(editor, [CLUB], source_name="Family feed")

    form = answer(editor, url, "need:autism", consent="publish").context["form"]
    assert form.has_error("consent_basis", "consent_details_required")
    assert form.category_fields[0].value() == "need:autism"

    answer(editor, url, consent_basis="Not sure")
    editor.post(f"{url}apply/")
    assert not Contact.objects.get().is_public


@pytest.mark.parametrize(("name", "code"), [("", "one_source"), ("family  feed", "unique")])
def test_a_new_source_needs_its_own_name(name, code):
    Source.objects.create(name="Family feed")

    assert NewImportForm({"source_name": name}).has_error("source_name", code)


@pytest.mark.parametrize("name", ["table.csv", "outpost.json"])
def test_the_headline_is_what_gets_published(name, tmp_path):
    # Move some of the venues into the site's area, because What's on leaves out the others.
    (tmp_path / name).write_text(re.sub(r"HP1\d ", "CV6 ", (MESSY / name).read_text()))
    KnownPlace.objects.create(key="hp5", name="HP5", kind="outcode", latitude=51.7, longitude=-0.6)
    source = Source.objects.create(name="Messy")
    plan = populate_plan(create_plan(source=source, place=str(tmp_path / name), accepts_suggestions=True))
    headline = Headline(plan)

    apply(plan=plan, by=None)

    today = settable_clock.today()
    public = Service.objects.published().not_over(today)
    shown = [masked(service) for service in public.with_parts()]
    dated = {slot.service_id for slot in load_slots(public, today, today + timedelta(HORIZON), school_calendar())}
    assert {figure.code: figure.present for figure in headline.figures} == {
        "topic": public.filter(
            pk__in=ServiceTerm.objects.filter(term__vocabulary__code="topic").values("service")
        ).count(),
        "place": sum(map(has_place, shown)),
        "dates": len(dated),
        "contact": sum(map(is_reachable, shown)),
    }
    whats_on = find_slots(today, today + timedelta(HORIZON), now=settable_clock.now(), calendar=school_calendar())
    assert headline.in_whats_on == len({slot.service_id for slot in whats_on}) > 0
    assert headline.hidden_contacts == Contact.objects.filter(is_personal=True, agreed_on=None).count()
    again = populate_plan(create_plan(source=source, place=plan.place, accepts_suggestions=True))
    assert (again.added, again.changed, again.categories) == (0, 0, {})


def has_place(service):
    venues = [at.location for at in service.places.all()]
    return any(venue.get_distance_point() for venue in venues) if venues else "online" in service.delivery


def is_reachable(service):
    return bool(service.email or service.phones.all() or any(row.phone or row.email for row in service.contacts.all()))


FIRST = "1,Otter Swim,CV1 1AA,Pool,Monday 4pm-5pm,01632 960680,5-11"


@pytest.mark.parametrize(
    ("old", "new", "choice"),
    [
        ("Otter Swim", "OTTER SWIM", Choice.LEAVE),
        ("01632 960680", "", Choice.LEAVE),
        ("01632 960680", "01632 960999", Choice.LEAVE),
        ("Otter Swim", "Otter Swim Club", Choice.LEAVE),
        ("CV1 1AA", "CV6 1AA", Choice.TAKE),
        ("Pool", "Lido", Choice.TAKE),
        ("Monday", "Friday", Choice.TAKE),
        ("4pm-5pm", "5pm-6pm", Choice.TAKE),
        ("5-11", "12-16", Choice.TAKE),
    ],
)
def test_a_repeated_row_is_skipped_unless_it_is_another_session_or_venue(old, new, choice):
    plan = plan_table(f"{FIRST}\n2{FIRST.replace(old, new)}")

    assert [row.choice for row in plan.rows.all()] == [Choice.TAKE, choice]


@pytest.mark.parametrize(("old", "new"), [("CV1 1AA", "CV6 1AA"), ("Monday", "Friday"), ("4pm-5pm", "5pm-6pm")])
def test_a_listed_club_at_another_venue_or_time_is_added(old, new):
    apply(plan=plan_table(FIRST, source="Ours"), by=None)

    row = plan_table(FIRST.replace(old, new)).rows.probable_duplicates().get()

    assert row.choice == Choice.TAKE


def test_an_online_club_is_not_marked_as_having_no_place(editor):
    plan = plan_table("1,Gaming Club,,Zoom,Monday 4pm-5pm,01632 960680,5-11")

    page = editor.get(reverse("imports:plan", args=[plan.pk]))

    assert "<td>Online</td>" in page.text
    assert not page.context["headline"].lacking["place"]


def test_a_distant_run_shows_its_dates(editor, tmp_path):
    path = tmp_path / "camps.csv"
    path.write_text("Name,Days,Time,Start date,End date\nCamp,Mon-Fri,10-3,11/02/2041,15/02/2041\n")
    plan = populate_plan(create_plan(source=Source.objects.create(name="Camps"), place=str(path)))

    page = editor.get(reverse("imports:plan", args=[plan.pk]))

    assert "<td>Monday to Friday, 10am to 3pm, from 11 February 2041 to 15 February 2041</td>" in page.text


def test_problems_come_first(editor):
    plan_table(f"{FIRST}\n2,No phone,CV1 1AA,Hall,,,\n3,,CV1 1AA,Hall,,,")

    page = editor.get(reverse("imports:plan", args=[ImportPlan.objects.get().pk]))

    assert [row.name for row in page.context["rows"]] == ["3", "No phone", "Otter Swim"]


def test_the_command_groups_warnings_and_counts_hidden_contacts(tmp_path):
    file = tmp_path / "table.csv"
    file.write_text("Name,Postcode,Contact name\nChess,ask,Karen Doyle\nDrama,varies,Ron Tibbett\n")

    (postcodes, *_, consent, _), _ = run("import_services", file, dry_run=True)

    assert postcodes.endswith("(and 1 more like it: row 3)")
    assert "2 contacts need consent" in consent
    assert any("“varies”" in line for line in run("import_services", file, verbosity=2)[0])
