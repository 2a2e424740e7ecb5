"""No public page, file, API or proof gives away a count that is too small to publish."""

import io
import json
import re
from contextlib import contextmanager
from datetime import date
from decimal import Decimal
from unittest import mock
from zipfile import ZipFile

import pytest
from wagtail.models import Site

from cms.models import SiteSettings
from governance import verify
from governance.approvals import exports as cover_report
from governance.audit import integrity
from governance.coproduction import actions as coproduction
from governance.coproduction.consultations.actions import consultations
from governance.coproduction.selectors import get_record
from governance.core.ledger import chain
from governance.core.ledger.canonical_json import canonical
from governance.documents import snapshot_format
from governance.documents.actions import snapshots
from governance.indicators import actions as indicators
from governance.indicators.periods import parse_period
from governance.models import BoardReport, ConsultationResponse, Decision, Measure, Pin, ReportingRound
from governance.plan import measures
from governance.plan.actions import content
from governance.plan.exports import plan_workbook
from governance.plan.outturn.actions import publish_outturn
from governance.plan.rounds.actions import rounds
from governance.reports import actions as reports
from governance.reports import briefing_note, formats, highlight, inspection_pack
from signpost.exports.letterhead import get_letterhead
from tests import answers, crawler
from tests.governance.indicators.tables import BRISTOL, REGION, load, row
from tests.governance.plan.outturn.support import on
from tests.governance.support import approval_rounds, plans, public_pages
from tests.governance.support.approval_rounds import BY

START, END = date(2023, 9, 12), date(2024, 9, 10)


@pytest.fixture(scope="module")
def module_data(module_db):
    site = SiteSettings.for_site(Site.objects.get(is_default_site=True))
    site.council_area_code = "E08000026"
    site.save()
    with on(START):
        cast = approval_rounds.boards()
        return {"cast": cast, "plan": plans.draft_plan(cast)}


@contextmanager
def without_salt():
    """Take snapshots as releases 1 to 6 did."""
    with mock.patch.object(snapshots, "_serialize_manifest", lambda files, _: canonical({"files": files}).decode()):
        yield


def add_measure(plan, indicator, *, baseline=20, interim=30, target=40):
    content.add_measure(
        priority=plan.priority,
        indicator=indicator,
        baseline=baseline,
        interim_targets=Measure.serialize_targets([(date(2024, 1, 31), interim)]),
        target=target,
        direction="higher",
        by=BY,
    )


def add_chart(cast, plan, indicator):
    page = plan.year.edition.page.specific
    page.body = [("indicator_chart", {"indicator": str(indicator.pk)})]
    page.save_revision(user=cast.lead.user)


def log_engagement(cast, plan, number):
    return coproduction.save_engagement(
        edition=plan.year.edition,
        group=coproduction.save_group(name=f"Group {chr(65 + plan.year.edition.engagements.count())}", by=BY),
        method="focus_group",
        held_on=START,
        number_reached=number,
        by=cast.lead,
    )


def approve(cast, plan):
    with on(START):
        approval_rounds.adopt(cast, plan.year.edition)
    return Decision.records.latest("pk")


def close_round(cast, plan):
    with on("2024-06-18"):
        dates = {"starts_on": plan.year.starts_on, "ends_on": date(2024, 6, 1), "due_on": date(2024, 6, 20)}
        opened = rounds.open_round(year=plan.year, name="Summer", **dates, by=cast.lead)
        return rounds.close_round(round=opened, by=cast.lead)


def export_ledger(tmp_path):
    chain.export(tmp_path / "ledger.jsonl")
    data = (tmp_path / "ledger.jsonl").read_bytes()
    assert verify.check(data).findings == []
    return data.decode()


def read_site(client):
    """Return the text of every linked page, with its images, and of every governance URL that nothing links to."""
    pages = public_pages.crawl(client)
    for path, response, html, _ in crawler.crawl(client):
        if response.status_code == 200 and path not in pages:
            pages[path] = html or answers.response_text(client.get(path))
        for image in re.findall(r'src="(/plan/[^"]+)"', html):
            pages[image] = public_pages.text_at(client, image)
    return pages


def read_files(cast, plan, tmp_path):
    """Return the text of the files that officers publish or hand out."""
    letterhead = get_letterhead(None)
    closed = ReportingRound.objects.get()
    charts = list(Measure.objects.values_list("indicator", flat=True).distinct())
    wording = dict.fromkeys(("title", "purpose", "recommendations", "health_inequalities"), "Progress")

    def save(kind, **scope):
        report = BoardReport(kind=kind, body=cast.board, as_at=END, indicator_ids=charts, **wording, **scope)
        return reports.save_report(report=report, by=cast.lead)

    outlines = {
        "highlight": highlight.build(save("highlight"), END),
        "round highlight": highlight.build(save("highlight", round=closed), END),
        "briefing note": briefing_note.build(save("briefing_note"), END),
        "cover report": cover_report.for_submission(Decision.records.latest("pk").submission),
    }
    files = {name: formats.render(outline, letterhead, "docx") for name, outline in outlines.items()}
    _, files["plan workbook"] = plan_workbook.for_plan(plan.year.pk)
    _, files["round workbook"] = plan_workbook.for_round(closed.pk)
    pack = io.BytesIO()
    inspection_pack.write(pack, END, letterhead)
    with ZipFile(pack) as archive:
        files |= {f"inspection pack: {name}": archive.read(name) for name in archive.namelist()}
    return {name: answers.file_text(data) for name, data in files.items()} | {"ledger": export_ledger(tmp_path)}


def test_no_public_output_holds_a_small_count(client, cast, plan, tmp_path, monkeypatch):
    # A 3 is on every page. With a higher threshold, the small count can be one that appears nowhere else.
    small, large = 777, 4321
    monkeypatch.setattr("governance.models.hiding.small_counts.SMALLEST_PUBLIC_COUNT", 1000)
    monkeypatch.setattr("governance.coproduction.consultations.selectors.SMALLEST_PUBLIC_COUNT", 1000)
    with on(START):
        years = [row(2020, large), row(2021, large), row(2022, large), row(2023, small)]
        indicator, _ = load(*years, row(2023, small, BRISTOL), row(2023, small, REGION), projection_years=1)
        for place in ("baseline", "interim", "target"):
            figures = dict.fromkeys(("baseline", "interim", "target"), large) | {place: small}
            add_measure(plan, load(row(2023, small), slug=place)[0], **figures)
        add_measure(plan, indicator, baseline=large, interim=large, target=large)
        add_chart(cast, plan, indicator)
        log_engagement(cast, plan, small)
        consultation = consultations.create_consultation(
            edition=plan.year.edition,
            title="Our plan",
            introduction="Tell us.",
            opens_on=START,
            closes_on=date(2023, 9, 13),
            asks_agreement=True,
            by=cast.lead,
        )
        ConsultationResponse.objects.bulk_create(
            ConsultationResponse(consultation=consultation, token=token, respondent="parent", answers={1: "agree"})
            for token in range(small)
        )
    with on("2023-09-20"):
        consultations.publish_results(consultation=consultation, results="Summary", by=cast.lead)
        with without_salt():
            approval_rounds.adopt(cast, plan.year.edition)
    with on("2024-05-14"):
        period = parse_period("2024", "Calendar year")
        for value in (small, large, small):
            indicators.save_figure(indicator=indicator, period=period, value=Decimal(value), by=BY)
    close_round(cast, plan)

    with on(END):
        publish_outturn(year=plan.year, by=cast.lead)
        outputs = read_site(client) | read_files(cast, plan, tmp_path)

    decision = Decision.records.latest("pk")
    edition_url = plan.year.edition.get_absolute_url()
    with_figures = {f"{edition_url}download.docx", "/plan/indicators/plans.csv", f"/plan/{plan.year.slug}/outturn/"}
    with_figures |= {f"/decisions/{decision.pk}/text/", "round highlight", "plan workbook", "ledger"}
    assert with_figures <= {name for name, text in outputs.items() if re.search("4,?321", text)}
    others = {f"/decisions/{decision.pk}.json", "/have-your-say/you-said-we-did/", "inspection pack: ledger.jsonl"}
    assert {*others, f"{consultation.get_absolute_url()}results/"} <= outputs.keys()
    # Random hashes and a chart's coordinates can have the same digits.
    figure = re.compile(rf"(?<![\w.+/-]){small}(?![\w+/]|\.[0-9]*[1-9])")
    assert [name for name, text in outputs.items() if figure.search(text)] == []
    for guessable in (decision.pin.fingerprint, verify.sha256(decision.pin.content.encode())):
        assert public_pages.urls_containing(outputs, guessable) == []
    assert integrity.verify().problems == ()


def test_a_chart_is_the_same_whatever_the_small_count(client, cast, plan):
    indicator, _ = load(row(2022, 12), row(2023, 1), row(2024, 20))
    add_measure(plan, indicator)
    approve(cast, plan)
    urls = ["/plan/indicators/plans.svg", f"/plan/indicators/measures/{Measure.objects.get().pk}.svg"]
    before = [public_pages.text_at(client, url) for url in urls]

    load(row(2022, 12), row(2023, 4), row(2024, 20))

    assert [public_pages.text_at(client, url) for url in urls] == before


@pytest.mark.everyday
def test_the_record_verifies_without_the_text_and_its_hash_cannot_be_guessed(client, cast, plan):
    add_measure(plan, load(row(2023, 12))[0], baseline=3)
    decision = approve(cast, plan)

    response = client.get(f"/decisions/{decision.pk}.json")

    assert b"baseline" not in response.content
    assert response.json()["fingerprint"] == decision.pin.fingerprint
    findings, verdict = verify.check_record(response.content, None, [])
    assert findings == []
    assert "text is withheld" in verdict
    assert "the record leaves out its text." in public_pages.text_at(client, decision.get_absolute_url())
    right_guess = Pin.objects.get(pk=decision.pin_id)
    right_guess.manifest = '{"files":[]}'
    assert snapshots.fingerprint(right_guess) != decision.pin.fingerprint
    assert json.loads(decision.pin.manifest)["salt"] not in response.text


def test_a_plan_that_was_approved_without_a_salt_keeps_its_hash_but_does_not_publish_it(client, cast, plan):
    add_measure(plan, load(row(2023, 12))[0], baseline=3)
    with without_salt():
        decision = approve(cast, plan)

    response = client.get(f"/decisions/{decision.pk}.json")

    assert "baseline" not in response.text
    assert decision.pin.fingerprint not in response.text
    with pytest.raises(verify.UnreadableError, match=r"is entry .* withheld .*too small to publish"):
        verify.check_record(response.content, None, [])
    assert "can confirm only" in public_pages.text_at(client, decision.get_absolute_url())
    assert snapshots.is_intact(decision.pin)


def test_a_salt_does_not_make_the_same_text_differ(plan):
    add_measure(plan, load(row(2023, 12))[0], baseline=3)
    first = snapshots.pin_edition(edition=plan.year.edition, by=BY)
    second = snapshots.pin_edition(edition=plan.year.edition, by=BY)
    content.edit_item(item=Measure.objects.get(), changes={"baseline": 4}, by=BY)
    changed = snapshots.pin_edition(edition=plan.year.edition, by=BY)

    assert snapshot_format.is_same_snapshot(first, second)
    assert not snapshot_format.is_same_snapshot(first, changed)


@pytest.mark.parametrize(("unit", "baseline"), [("percent", 3), ("count", 0), ("count", 5)])
def test_other_figures_stay_in_the_record(client, cast, plan, tmp_path, unit, baseline):
    add_measure(plan, load(row(2023, 12), unit=unit)[0], baseline=baseline)
    decision = approve(cast, plan)

    text = client.get(f"/decisions/{decision.pk}.json").json()["exact_text"]

    assert text["content"]["plan"]["priorities"][0]["measures"][0]["baseline"] == baseline
    assert text["manifest"] == {"files": []}
    assert '"withheld"' not in export_ledger(tmp_path)


def test_a_total_does_not_give_away_a_small_engagement(cast, plan):
    log_engagement(cast, plan, 40)
    engagement = log_engagement(cast, plan, 3)

    assert engagement.number_display == "Fewer than 5"
    assert get_record(plan.year.edition).total_display == "at least 40"


def test_correcting_a_unit_to_a_count_reaches_what_was_approved_and_frozen(client, cast, plan, tmp_path):
    indicator, _ = load(row(2022, 12), unit="number")
    indicators.save_figure(indicator=indicator, period=parse_period("2023", "Calendar year"), value=Decimal(2), by=BY)
    add_measure(plan, indicator, baseline=3, interim=4, target=1200)
    add_chart(cast, plan, indicator)
    decision = approve(cast, plan)
    closed = close_round(cast, plan)
    chart = decision.pin.files.get()
    chart_url = f"{plan.year.edition.get_absolute_url()}files/{chart.sha256}/{chart.name}"
    assert answers.download_status(client, chart_url) == 200
    assert '2023: 2"' in export_ledger(tmp_path)

    indicator.unit = "count"
    indicators.save_indicator(indicator=indicator, by=BY)

    text = public_pages.text_at(client, f"/decisions/{decision.pk}/text/")
    assert "baseline Suppressed, target Suppressed by 31 January 2024, then 1,200 by" in text
    assert "<td>2" not in text
    assert answers.download_status(client, chart_url) == 404
    assert "baseline" not in client.get(f"/decisions/{decision.pk}.json").text
    assert measures.for_round(closed)[plan.priority.pk][0].latest == "Suppressed (local figure)"
    assert '2023: 2"' not in export_ledger(tmp_path)
