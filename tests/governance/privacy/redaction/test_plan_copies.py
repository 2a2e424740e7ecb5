"""Redacted and erased plan text, and private indicators, leave the snapshots, reports and later years that copy them."""

from datetime import timedelta
from io import BytesIO

import pytest
from django.contrib.auth.models import Group
from django.http import HttpResponse
from django.test import TestCase
from django.urls import reverse
from django.utils import timezone
from wagtail.models import Site

from cms.integrations import decision_search
from cms.models import SiteSettings, StrategyPage
from governance.audit import integrity
from governance.core.files import storage
from governance.core.files.actions import store_file
from governance.core.redaction import actions as redaction_actions
from governance.core.redaction import report_files
from governance.documents.actions import editions, snapshots
from governance.exceptions import ActionError
from governance.indicators.actions import save_indicator
from governance.meetings.actions import agenda, papers, schedule
from governance.models import BoardReport, Decision, Indicator, Paper, Pin, PinnedFile, PlanAction, Post
from governance.models.hiding.indicators import PRIVATE_NOTICE
from governance.plan.actions import content, progress, years
from governance.privacy.actions import dispose, erase
from governance.reports import actions as report_actions
from governance.reports import briefing_note, formats, inspection_pack
from signpost.database.erasure import ERASED
from signpost.exports import letterhead
from tests import answers
from tests.errors import raises_code
from tests.factories import governance as making
from tests.governance.indicators.tables import load, row
from tests.governance.support import approval_rounds, officers, plans, todo
from tests.governance.support.approval_rounds import BY
from tests.governance.support.database_dump import rows_containing
from tests.governance.support.public_pages import public_urls, text_at

pytestmark = pytest.mark.django_db

TITLE = 'Review "Zeb" O\'Quill & family'
DESCRIPTION = f"{TITLE} at Zebedee Close.\nZeb is nine."
INDICATOR = "Quokka school exclusions"
POST = "Head of Skills"


@pytest.fixture(scope="module")
def module_data(module_db):
    """An approved plan, with copies in a strategy's live blocks, two attached reports and the next year's board paper."""
    cast = approval_rounds.boards()
    plan = plans.draft_plan(cast)
    site = SiteSettings.for_site(Site.objects.get(is_default_site=True))
    site.council_area_code = "E08000026"
    site.save()
    indicator, _ = load(row(2023, 10), row(2024, 15), slug="quokka-school-exclusions")
    indicator.title = INDICATOR
    save_indicator(indicator=indicator, by=BY)
    content.add_measure(priority=plan.priority, indicator=indicator, baseline=10, target=20, by=BY)
    action = content.add_action(
        priority=plan.priority, title=TITLE, description=DESCRIPTION, owner_title=POST, due_on=plan.year.ends_on, by=BY
    )
    approval_rounds.adopt(cast, plan.year.edition)
    update = progress.add_update(action=action, status="red", text="Wombat House has closed.", by=cast.lead)
    next_year = years.start_next_plan(previous=plan.year, by=cast.lead)
    approval_rounds.adopt(cast, strategy_showing(cast, plan.priority, indicator))
    report = BoardReport(
        kind=BoardReport.Kind.BRIEFING_NOTE,
        body=cast.board,
        title="Progress this term",
        as_at=timezone.localdate(),
        purpose="The Numbat family complained.",
        recommendations="Note it.",
        health_inequalities="None.",
    )
    report_actions.save_report(report=report, by=cast.lead)
    return {
        "cast": cast,
        "plan": plan,
        "action": action,
        "update": update,
        "indicator": indicator,
        "report": report,
        "files": publish_papers(cast, report, approval_rounds.submit(cast, next_year.edition)),
        "monitoring": making.council_officer(Post.MONITORING_OFFICER),
        "protection": making.council_officer(Post.DATA_PROTECTION_OFFICER),
    }


def strategy_showing(cast, priority, indicator):
    document = editions.create_document(
        title="SEND Strategy", slug="strategy", kind="strategy", overseen_by=cast.board, by=BY
    )
    page = StrategyPage(title="Strategy", slug="strategy-2026", live=False)
    page.body = [
        ("plan_priority", {"priority": str(priority.pk)}),
        ("indicator_chart", {"indicator": str(indicator.pk)}),
        ("paragraph", "<p>Every child is heard.</p>"),
    ]
    approval_rounds.strategies_page().add_child(instance=page)
    page.save_revision(user=cast.lead.user)
    return editions.create_edition(document=document, slug="2026", title="Strategy", page=page, by=cast.lead)


def publish_papers(cast, report, submission):
    """Publish the submission and the report in each format, and return the content of the files by hash."""
    meeting = schedule.schedule_meeting(body=cast.board, starts_at=timezone.now() + timedelta(days=21), by=cast.clerk)
    item = agenda.list_item(meeting=meeting, title="Progress", purpose="discuss", by=cast.clerk)
    agenda.list_item(meeting=meeting, submission=submission, by=cast.clerk)
    outline, files = briefing_note.build(report, report.as_at), {}
    for extension in {"docx", formats.paper_extension()}:
        data = formats.render(outline, letterhead.get_letterhead(None), extension)
        name = f"{outline.file_name}.{extension}"
        report_actions.attach_report(
            agenda_item=item, sources=frozenset(), title=outline.subtitle, name=name, data=data, by=cast.clerk
        )
    papers.publish_papers(meeting=meeting, by=cast.clerk)
    for file in (*(paper.file for paper in item.papers.all()), *PinnedFile.objects.all()):
        files[file.sha256] = storage.path(file.sha256).read_bytes()
    return files


@pytest.fixture
def data(initial_data):
    """The module's data. Erased files are restored afterwards, as rollback cannot do that."""
    yield initial_data
    for stored in initial_data["files"].values():
        storage.store(stored)


def places_showing(client, data, *words):
    """Return the public URLs and other outputs that contain any of the words, in any case."""
    year, pack = data["plan"].year, BytesIO()
    meeting = f"/meetings/{Paper.objects.public()[0].meeting_id}/"
    urls = [url for url in public_urls() if url.startswith((f"{meeting}papers/", "/strategies/", "/decisions"))]
    urls += [f"{meeting}pack/", f"{meeting}pack.docx"]
    urls += [year.get_absolute_url(), data["plan"].priority.get_absolute_url(), "/plan/indicators/"]
    outputs = {url: answers.response_text(client.get(url)) for url in urls}
    inspection_pack.write(pack, timezone.localdate(), letterhead.get_letterhead(None))
    outputs["pack"] = answers.response_text(HttpResponse(pack.getvalue()))
    outputs["search"] = repr(list(decision_search.build_documents(Decision.records.all())))
    outputs["report"] = repr(briefing_note.build(BoardReport.objects.get(), timezone.localdate()))
    outputs["next year"] = repr([(each.title, each.description) for each in PlanAction.objects.for_the_public()])
    return {place for place, text in outputs.items() if any(word in text.lower() for word in words)}


def withhold(data, subject, part=""):
    return redaction_actions.withhold(subject=subject, part=part, ground="personal", by=data["monitoring"])


def erase_now(data, subject, part=""):
    request = erase.request_erasure(subject=subject, part=part, basis="court", reason="Ordered.", by=data["protection"])
    with TestCase.captureOnCommitCallbacks(execute=True):
        erase.approve_erasure(request=request, by=data["monitoring"])


def withheld_reports():
    return {report_files.is_withheld(paper.file) for paper in Paper.objects.exclude(file=None)}


@pytest.mark.release
def test_an_action_leaves_every_copy(client, data):
    before = places_showing(client, data, "quill")
    assert {"/strategies/strategy/2026/", data["plan"].year.edition.get_absolute_url(), "pack", "search"} < before
    assert {"pack.docx", "briefing-note-progress-this-term.docx"} < {place.rpartition("/")[2] for place in before}

    withhold(data, data["action"])

    assert places_showing(client, data, "quill", "zebedee", "zeb is") == set()
    # Another action has the same responsible post.
    assert POST in text_at(client, data["plan"].priority.get_absolute_url())

    erase_now(data, data["action"])

    assert rows_containing("Quill") == rows_containing("Zebedee") == []
    assert not any(storage.path(paper.file.sha256).exists() for paper in Paper.objects.exclude(file=None))
    assert withheld_reports() == {True}
    assert PlanAction.objects.get(pk=data["plan"].action.pk).owner_title == POST
    assert POST in text_at(client, data["plan"].year.edition.get_absolute_url())
    assert integrity.verify().problems == ()


def test_a_shared_job_title_is_hidden_everywhere_when_its_field_is_chosen(client, data):
    withhold(data, data["action"], "owner_title")

    assert POST not in text_at(client, data["plan"].year.edition.get_absolute_url())


@pytest.mark.parametrize("subject", ["update", "report"])
def test_an_attached_report_is_withheld_while_it_contains_redacted_text(data, subject):
    withhold(data, data["plan"].milestone)  # reports do not list milestones
    assert withheld_reports() == {False}

    redaction = withhold(data, data[subject])
    assert withheld_reports() == {True}

    redaction_actions.lift(withholding=redaction, reason="A mistake.", by=data["monitoring"])
    assert withheld_reports() == {False}


def test_the_clerk_is_asked_to_replace_a_withheld_report(data):
    cast, reports = data["cast"], list(Paper.objects.exclude(file=None))
    clerk, url = officers.signed_in(cast.clerk), reverse("governance_admin:meeting", args=[reports[0].meeting_id])

    withhold(data, data["update"])

    assert f"Paper {reports[0].number} is withheld" in text_at(clerk, url)
    assert "Replace paper" in [task.action for task in todo.get_tasks(cast.clerk)]

    outline = briefing_note.build(data["report"], data["report"].as_at)
    for paper in reports:
        fresh = formats.render(outline, letterhead.get_letterhead(None), paper.file.name.rpartition(".")[2])
        file = store_file(name=paper.file.name, data=fresh, by=cast.clerk)
        papers.correct_paper(paper=paper, file=file, why="Redacted.", by=cast.clerk)
    assert "is withheld" not in text_at(clerk, url)


def test_a_redacted_update_is_marked_for_the_lead(data):
    lead, url = officers.signed_in(data["cast"].lead), reverse("plan_admin:action", args=[data["action"].pk])
    assert "Redacted from public view" not in text_at(lead, url)

    withhold(data, data["update"], "text")

    assert "Redacted from public view" in text_at(lead, url)


@pytest.mark.release
def test_a_redacted_indicator_leaves_every_copy_with_its_chart_and_url(client, data):
    chart = PinnedFile.objects.get()

    withhold(data, data["indicator"], "title")

    assert places_showing(client, data, "quokka") == set()
    assert report_files.is_withheld(chart)
    assert client.get(data["indicator"].get_absolute_url()).status_code == 410
    assert "quokka" not in text_at(client, f"/plan/indicators/indicator-{data['indicator'].pk}.json").lower()

    erase_now(data, data["indicator"], "title")

    assert rows_containing("uokka") == []
    assert not storage.path(chart.sha256).exists()
    assert integrity.verify().problems == ()


def test_a_snapshot_never_loads_the_live_chart(data):
    assert ".svg" not in PinnedFile.objects.get().pin.html


@pytest.mark.release
def test_a_private_indicator_leaves_plan_pages_and_snapshots(client, data):
    indicator = data["indicator"]
    indicator.title, indicator.is_public = "Renamed since approval", False

    save_indicator(indicator=indicator, by=BY)

    # A report that was published while the indicator was public is not withheld.
    assert {place for place in places_showing(client, data, "quokka", "renamed") if "briefing" not in place} == set()
    strategy = text_at(client, "/strategies/strategy/2026/")
    assert PRIVATE_NOTICE in strategy
    assert "Every child is heard." in strategy
    assert PinnedFile.objects.get().name not in strategy
    assert report_files.is_withheld(PinnedFile.objects.get())
    assert all(snapshots.is_intact(pin) for pin in Pin.objects.all())


def test_a_hold_on_a_priority_covers_its_updates(data):
    withhold(data, data["update"])
    dispose.place_hold(subject=data["plan"].priority, reason="An inquiry.", by=data["protection"])

    with raises_code(ActionError, "legal_hold"):
        erase_now(data, data["update"])


def test_erasing_a_copy_cannot_reach_a_held_action(data):
    copy = PlanAction.objects.exclude(pk=data["action"].pk).get(title=TITLE)
    withhold(data, copy)
    dispose.place_hold(subject=data["action"], reason="An inquiry.", by=data["protection"])

    with raises_code(ActionError, "related_record_needed"):
        erase_now(data, copy)
    assert not PlanAction.objects.filter(title=ERASED).exists()


def test_an_officer_of_another_board_cannot_read_or_overwrite_redacted_text(data):
    stranger = making.board("Schools Forum").lead
    stranger.user.groups.add(Group.objects.get(name="Editor"))
    client = officers.signed_in(stranger, role="Lead officer")
    indicator = save_indicator(indicator=Indicator(slug="unmeasured", title="Visits to the Bilby family"), by=BY)
    withhold(data, data["action"])
    withhold(data, indicator, "title")

    draft = text_at(client, reverse("wagtailadmin_pages:view_draft", args=[data["plan"].year.edition.page_id]))
    url = reverse("indicators_admin:edit", args=[indicator.pk])
    shown = {name: value for name, value in client.get(url).context["form"].initial.items() if value}
    client.post(url, shown | {"caveats": "Counted in May.", "projection_years": 0})

    assert "Grow supported internships" in draft
    assert "Quill" not in draft
    assert "Bilby" not in shown["title"]
    indicator.refresh_from_db()
    assert (indicator.title, indicator.caveats) == ("Visits to the Bilby family", "Counted in May.")


def test_only_the_two_officers_get_links_to_redact(data):
    page = reverse("plan_admin:action", args=[data["action"].pk])
    link = reverse("governance_admin:record", args=["progressupdate", data["update"].pk])
    protection = officers.signed_in(data["protection"], role="Governance officer")

    assert link in text_at(protection, page)
    assert link in text_at(protection, reverse("governance_admin:disclosure") + "?name=Wombat")
    assert link in text_at(protection, reverse("governance_admin:record", args=["planaction", data["action"].pk]))
    assert link not in text_at(officers.signed_in(data["cast"].lead), page)


def test_the_plan_list_does_not_find_or_export_a_redacted_summary(data):
    document, start_year = data["plan"].year.edition.document, data["plan"].year.start_year + 2
    year = years.start_year(document=document, start_year=start_year, by=data["cast"].lead)
    years.edit_year(year=year, summary="The Numbat family.", update_interval_days=90, by=BY)
    stranger = officers.signed_in(making.board("Schools Forum").lead, role="Lead officer")
    url = reverse("plan_admin:index")
    assert list(stranger.get(url, {"q": "numbat"}).context["object_list"]) == [year]
    assert "Numbat" in stranger.get(url, {"export": "csv"}).text

    withhold(data, year, "summary")

    assert not stranger.get(url, {"q": "numbat"}).context["object_list"]
    assert "Numbat" not in stranger.get(url, {"export": "csv"}).text
