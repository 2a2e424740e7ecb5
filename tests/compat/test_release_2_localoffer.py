"""Release 2's calls to the Local Offer and search, made as its scripts made them."""

from datetime import datetime, time
from pkgutil import resolve_name as old

import pytest
from django.http import QueryDict
from django.utils import timezone

from localoffer.listings.presenters.listing import present_listing
from localoffer.models import Carer, Diagnosis, Referral, Schedule, Service, Tier
from localoffer.schedules.school_calendar import school_calendar
from localoffer.search.presenters import build_results
from search.lib import dates
from search.pipeline.parameters import read_parameters
from search.pipeline.run import execute_search
from tests.localoffer.search.support import A_MILE_AND_A_HALF, add_listings, venue
from tests.localoffer.support.feeds import a_service

pytestmark = [pytest.mark.filterwarnings("ignore::DeprecationWarning"), pytest.mark.usefixtures("council")]


def search(query):
    asked = read_parameters(QueryDict(query))
    answer = execute_search(asked.request)
    return answer, build_results(asked, answer, today=dates.today(), calendar=school_calendar())


def test_a_listings_fields():
    Service.objects.create(
        name="Old",
        tier=Tier.SPECIALIST,
        diagnosis=Diagnosis.NEEDED,
        carer=Carer.FREE,
        referral=[Referral.GP],
        who_decides="A panel",
        admission_process="Apply",
        wait_time="A term",
        waiting_meanwhile="Ring us",
    )
    service = Service.objects.with_parts().get(name="Old")
    listing = present_listing(service, now=timezone.localtime(), calendar=school_calendar())

    assert listing.tier == "You need an assessment first"
    assert (listing.diagnosis, listing.plan, listing.carer) == (Diagnosis.NEEDED.label, "", Carer.FREE.label)
    assert (listing.who_decides, listing.admission_places, listing.admission_process) == (("A panel",), (), ("Apply",))
    assert (listing.waiting.words, listing.waiting.meanwhile) == (("A term",), ("Ring us",))
    assert "GP" in listing.ways_in
    assert old("localoffer.oruk.serializers:serialize_send")(service)["admission"] == {"process": "Apply"}


def test_sessions():
    sessions = old("localoffer.listings.sessions")
    now = timezone.make_aware(datetime.combine(dates.today(), time(6)))
    schedule = Schedule(freq="WEEKLY", byday="SA", opens_at=time(10), closes_at=time(11))

    (session,) = sessions.get_weekend_sessions(now, school_calendar(), limit=1)
    assert session.starts.weekday() >= 5
    assert sessions.count_listings_this_week(now, school_calendar()) > 0
    assert "morning" in old("localoffer.listings.facets:get_time_codes")([schedule], on=now.date())
    assert old("localoffer.lib.formatting:format_time")(at=time(14, 30)) == "2:30pm"


def test_browse_links():
    browse = old("localoffer.search.browse")
    links = browse.get_browse_links()

    assert links.kinds
    assert all(link.count for link in links.kinds)
    assert browse.get_need_area_links()[0].parts
    assert old("cms.models.home:get_navigation_links")(3)[0].count == 3
    assert 0 < len(old("localoffer.topics.selectors:get_featured_guides")()) <= 6
    assert old("localoffer.topics.selectors:TopicContent")([], [], [], [], "/all/").search_url == "/all/"
    assert links == {"topic": links.topics, "need": links.needs}  # as in release 3


def test_results():
    answer, results = search("q=swimming")
    _, nothing = search("q=zzqqxx")

    assert old("localoffer.search.counts:count_matches")(answer).count == results.total > 0
    assert next(old("search.pipeline.pages:iter_pages")(answer.request)).total == results.total
    assert results.needs == results.guides == results.top_relaxed_links == nothing.other_groups == ()
    assert results.mentions_text == results.nothing_nearby == ""
    assert nothing.needs[-1].href == nothing.start_again
    assert nothing.guides


def test_a_wider_radius():
    counts = old("localoffer.search.counts")
    add_listings(a_service("Chess club", service_at_locations=[venue("Hall", A_MILE_AND_A_HALF)]))
    answer, results = search("q=chess&near=CV6+1AA&miles=1")
    wider = counts.find_wider_radius(answer, counts.count_matches(answer), (1, 2, 3, 5, 10, 20))

    assert results.nothing_nearby == "Nothing within 1 mile"
    assert results.wider_radius.text == f"{wider.count} within {wider.miles} miles"
    assert f"miles={wider.miles}" in results.wider_radius.href
    assert results.wider


def test_helplines_take_either_releases_arguments():
    choice = old("search.crisis.contact_choice")
    slugs = ["samaritans", "childline", "nhs-111"]

    assert choice.choose_helplines({"suicide"}, slugs) == ["nhs-111", "samaritans"]
    assert choice.choose_helplines(themes=["abuse"], available=slugs) == ["childline", "samaritans"]
    assert choice.choose_helplines([], slugs) == ["childline", "nhs-111"]
    shelter = choice.Contact("Shelter", themes=("housing",))
    assert choice.choose_helplines([shelter], ["housing"]) == [shelter]
    assert choice.choose_helplines([], ["housing"]) == []


def test_providers_forms():
    service = Service.objects.published().first()
    page_form = old("localoffer.providers.forms.change:PageForm")
    data = QueryDict("url=https://example.org/")
    claim = old("localoffer.providers.forms.claim:ClaimForm")({"email": "other@example.org"}, email="me@example.org")
    column = old("localoffer.providers.editable_fields.columns:Column")("carer", "asking", "Carer", "choice")

    for form in (page_form("contact", service, {}, data), page_form("contact", service, {}, data=data)):
        form.full_clean()
        assert form.submitted["url"] == "https://example.org/"
    claim.full_clean()
    assert claim.cleaned_data["email"] == "me@example.org"
    assert column.choices == column.column.choices


def test_importers(tmp_path, capsys):
    cells = old("localoffer.imports.formats.table.cells")
    entry = cells.Entry(2, {"postcode": "cv15rr", "day": "Monday"})
    message = tmp_path / "message.eml"
    message.write_text("Subject: Hello\n\nHello")

    assert cells.read_postcode(entry) == "CV1 5RR"
    assert cells.read_schedules(entry)[0]["byday"] == "MO"
    old("localoffer.management.commands.take_bounces:Command")().handle(files=[message])
    assert capsys.readouterr().out.startswith("0 added")


def test_focus_codes_without_an_age_range_claim_no_ages():
    assert old("search.pipeline.browsing:get_focus_codes")({}, title="Club", summary="", minimum_age=18) == set()
