"""Merging two listings, what imports do afterwards, and undoing a merge."""

from datetime import date
from io import BytesIO
from typing import Any
from uuid import uuid4

import pytest
from django.urls import reverse

from cms.integrations.plan_listings import LocalOfferDirectory
from cms.models import User
from cms.redirects.matching import find_listing_url
from localoffer.exceptions import ActionError
from localoffer.imports.actions.plan import is_empty
from localoffer.imports.actions.run import import_services
from localoffer.imports.actions.undo import undo as undo_import
from localoffer.imports.formats import csv_table
from localoffer.imports.sources import rows
from localoffer.listings.actions.suspend import suspend
from localoffer.listings.diff import Difference
from localoffer.listings.imports.spreadsheet import apply_rows
from localoffer.merging.actions import merge, undo
from localoffer.models import (
    Comment,
    Contact,
    Flag,
    GuideService,
    ImportPlan,
    ListingMerge,
    Location,
    Organization,
    Outcome,
    Phone,
    PlanRow,
    Provider,
    ProviderAccess,
    Schedule,
    Service,
    ServiceAtLocation,
    Status,
)
from localoffer.reviews.actions.flag import flag
from localoffer.schedules.timetable import get_timetable
from localoffer.topics.selectors import get_key_services
from tests.accounts import signed_in
from tests.errors import raises_code
from tests.localoffer.imports.support import get_listing, import_csv
from tests.localoffer.support.content import add_guide
from tests.localoffer.support.council import page, text
from tests.localoffer.support.feeds import a_service, at_a_place, write_feed

pytestmark = pytest.mark.django_db
DAY = date(2026, 1, 5)


def club(name: str, *days: str, venue: str = "Hall", postcode: str = "CV6 1AA", **values: Any) -> dict[str, Any]:
    sessions = [{"freq": "WEEKLY", "byday": day, "opens_at": "10:00", "closes_at": "11:00"} for day in days]
    places = at_a_place(name=venue, addresses=[{"address_1": f"1 {venue} Road", "postal_code": postcode}])
    return a_service(name, schedules=sessions, service_at_locations=places, **values)


KEPT = club("Otters", "SA", description="Swimming.")
DUPLICATE = club("Otter Club", "SA", "SU", venue="The Hall", description="A swim.", email="club@example.org")


def load(row: dict[str, Any], source: str) -> Service:
    import_services([row], source=source)
    return Service.objects.get(pk=row["id"])


def fresh(service: Service) -> Service:
    return Service.objects.with_parts().get(pk=service.pk)


def timetable(service: Service) -> list[tuple[str, str]]:
    return sorted((session.byday, venue) for session, venue in get_timetable(fresh(service)))


def snapshot() -> list[Any]:
    models = (Service, ServiceAtLocation, Location, Schedule, Contact, Phone, Comment, Flag)
    return [list(model.objects.order_by("pk").values()) for model in models]


@pytest.fixture
def user() -> User:
    return User.objects.create_user(email="merger@example.org")


@pytest.fixture
def kept() -> Service:
    return load(KEPT, "First feed")


@pytest.fixture
def duplicate() -> Service:
    return load(DUPLICATE, "Second feed")


def test_every_relation_to_a_listing_has_a_merge_rule() -> None:
    copied = {"ServiceTerm", "ServiceAtLocation", "ServiceAnswer", "Language", "ServiceArea", "Schedule", "CostOption", "Contact", "Phone", "Service_left_places"}  # fmt: skip
    moved = {"Comment", "Claim", "Flag", "ProviderAccess", "Service"}
    followed = {"GuideService", "KeyService", "NewsPage", "PromotedResult"}
    left = {"SourceRecord", "Patch", "Confirmation", "ReviewRequest", "ReviewRequest_listings", "Suspension", "School", "ListingMerge"}  # fmt: skip
    fields = Service._meta.get_fields(include_hidden=True)
    names = {field.related_model.__name__ for field in fields if field.auto_created}

    assert {name for name in names if not name.startswith("Historical")} == copied | moved | followed | left


def test_a_merge_adds_only_what_is_missing_and_can_be_undone(kept, duplicate, user) -> None:
    Comment.objects.create(service=duplicate, words="Good", received_on=DAY, due_on=DAY)
    flag(service=duplicate, reason=Flag.Reason.DOUBTED)
    Schedule.objects.filter(service=duplicate, byday="SA").update(except_dates=["2040-01-07"])
    before = snapshot()

    merged = merge(duplicate=duplicate, kept=kept, by=user)

    kept = fresh(kept)
    assert timetable(kept) == [("SA", ""), ("SU", "")]
    assert Schedule.objects.get(service=kept, byday="SA").except_dates == ["2040-01-07"]
    assert (kept.description, kept.email, kept.also_called) == ("Swimming.", "club@example.org", ["Otter Club"])
    assert kept.flagged_on
    assert kept.comments.count() == kept.places.count() == 1
    undo(merged=merged, by=user)
    assert snapshot() == before
    with raises_code(ActionError, "already_undone"):
        undo(merged=merged, by=user)


def test_sessions_stay_at_their_own_venues(kept, user) -> None:
    other = load(club("Seals", "SA", "MO", venue="Pool", postcode="CV1 5RR"), "third")
    Schedule.objects.create(service=kept, freq="WEEKLY", byday="TU")
    before = snapshot()

    merged = merge(duplicate=other, kept=kept, by=user)

    assert timetable(kept) == [("MO", "Pool"), ("SA", "Hall"), ("SA", "Pool"), ("TU", "Hall")]
    undo(merged=merged, by=user)
    assert snapshot() == before


def test_links_follow_a_chain_of_merges(client, kept, duplicate, user) -> None:
    Service.objects.filter(pk=duplicate.pk).update(old_urls=["https://old.example.org/otter-club"])
    guide = add_guide()
    guide.key_services = [GuideService(service=duplicate), GuideService(service=kept)]
    draft = guide.save_revision()
    last = load(club("Seals"), "third")
    first = merge(duplicate=duplicate, kept=kept, by=user)
    second = merge(duplicate=kept, kept=last, by=user)
    url = duplicate.get_absolute_url()

    assert client.get(url).url == last.get_absolute_url()
    assert find_listing_url("/otter-club") == last.get_absolute_url()
    assert "Second feed" in text(page(client, last.get_absolute_url()))
    assert b"SUMMARY:Seals" in client.get(f"{url}calendar.ics").content
    assert client.get(reverse("oruk:service", args=[duplicate.pk]), follow=True).json()["name"] == "Seals"
    assert len(get_key_services(draft.as_object())) == 1
    assert [each.name for each in LocalOfferDirectory().find_by_ids([str(duplicate.pk)])] == ["Seals"]
    assert LocalOfferDirectory().find_by_url(url).name == "Seals"
    client.cookies["my_list"] = duplicate.pk.hex
    assert "Seals" in text(page(client, reverse("localoffer:my-list")))
    client.post(reverse("localoffer:my-list-remove"), {"ids": last.pk}, headers={"Origin": "http://testserver"})
    assert not client.cookies["my_list"].value
    with raises_code(ActionError, "merged_again"):
        undo(merged=first, by=user)
    undo(merged=second, by=user)
    assert client.get(url).url == kept.get_absolute_url()


@pytest.mark.parametrize("source", ["First feed", "Second feed"])
def test_imports_and_their_undo_leave_a_merge_alone(kept, user, source) -> None:
    others = [KEPT] if source == "First feed" else []
    import_services([*others, DUPLICATE], source=source)
    merged = merge(duplicate=Service.objects.get(name="Otter Club"), kept=kept, by=user)
    before = snapshot()
    changed = club("Otter Club", "MO", description="New.", status="temporarily closed")

    import_services([*others, changed], source=source)
    import_services([changed], source="A feed with the same IDs")
    assert not import_services([KEPT | {"schedules": []}], source="First feed").gone
    for plan in ImportPlan.objects.all():
        undo_import(plan=plan, by=user)

    assert snapshot() == before
    undo(merged=merged, by=user)
    assert load(changed, source).description == "New."


def test_what_the_duplicates_source_hides_still_counts(kept, user, tmp_path) -> None:
    venue = {"id": 1, "address_1": "1 Quiet Road", "postal_code": "CV1 5RR"}
    contact = {"id": 1, "title": "Office", "phone": "024 7696 0113"}
    row = {"id": 1, "name": "Haven", "locations": [venue], "contacts": [contact], "visible": True}

    def import_row() -> Any:
        return import_services(rows(write_feed(tmp_path / "feed.json", [row]), source="Outpost"), source="Outpost")

    import_row()
    merged = merge(duplicate=Service.objects.get(name="Haven"), kept=kept, by=user)
    venue["mask_exact_address"] = True
    contact["visible"] = False
    row["visible"] = False

    assert import_row().changed == 1
    assert import_row().changed == 0
    assert [at.location.mask_exact_address for at in fresh(kept).places.all()] == [False, True]
    assert not Contact.objects.get(service=kept).is_public
    assert fresh(kept).flagged_on
    undo(merged=merged, by=user)
    assert not fresh(merged.duplicate).is_public


def test_confidential_details_stay_so(client, kept, user) -> None:
    other = load(club("Haven", venue="Quiet", postcode="CV1 5RR", alert="Come to 1 Quiet Road"), "third")
    Location.objects.filter(name="Quiet").update(mask_exact_address=True)
    Contact.objects.create(service=other, name="Priya", phone="07700 900111", is_personal=True)
    Contact.objects.create(service=kept, name="Sam", phone="07700 900222", is_personal=True)
    Phone.objects.create(service=other, number="07700 900222")

    merge(duplicate=other, kept=kept, by=user)

    html = client.get(kept.get_absolute_url()).text
    assert "Come to" in html
    assert not [secret for secret in ("Quiet Road", "5RR", "Priya", "900111", "900222") if secret in html]


def test_an_unpublished_duplicates_details_are_not_published(kept, duplicate, user) -> None:
    Service.objects.filter(pk=duplicate.pk).update(status=Status.INACTIVE)
    with raises_code(ActionError, "not_public"):
        merge(duplicate=kept, kept=duplicate, by=user)

    merge(duplicate=duplicate, kept=kept, by=user)

    assert timetable(kept) == [("SA", "")]
    assert not fresh(kept).email


def test_undo_keeps_later_edits_cancellations_and_privacy(kept, duplicate, user) -> None:
    Contact.objects.create(service=duplicate, name="Priya", is_personal=True, agreed_on=DAY, agreed_with="Sam")
    merged = merge(duplicate=duplicate, kept=kept, by=user)
    Service.objects.filter(pk=kept.pk).update(email="new@example.org")
    Schedule.objects.filter(service=kept, byday="SU").update(except_dates=["2040-01-08"])
    Contact.objects.get(service=kept).delete()
    Location.objects.filter(name="Hall").update(mask_exact_address=True)

    undo(merged=merged, by=user)

    assert fresh(kept).email == "new@example.org"
    assert Schedule.objects.get(byday="SU").except_dates == ["2040-01-08"]
    assert not Contact.objects.get().is_public
    assert Location.objects.get(name="The Hall").mask_exact_address


def test_a_spreadsheet_cannot_republish_a_duplicate(kept, duplicate, user) -> None:
    merge(duplicate=duplicate, kept=kept, by=user)
    reopening = Difference("status", "Status", Status.DEFUNCT.label, Status.ACTIVE.label)
    row = PlanRow(service_id=duplicate.pk, differences=[reopening.to_json()])

    apply_rows(ImportPlan(pk=1), [row], by=user)

    assert row.outcome == Outcome.REFUSED
    assert not fresh(duplicate).is_public


def test_refusals(kept, duplicate, user) -> None:
    with raises_code(ActionError, "same_listing"):
        merge(duplicate=kept, kept=kept, by=user)
    Location.objects.filter(name="Hall").update(mask_exact_address=True)
    with raises_code(ActionError, "confidential_address"):
        merge(duplicate=duplicate, kept=kept, by=user)
    Location.objects.update(mask_exact_address=True)
    merged = merge(duplicate=duplicate, kept=kept, by=user)
    with raises_code(ActionError, "already_merged"):
        merge(duplicate=kept, kept=duplicate, by=user)
    suspend(service=kept, reason="A concern", by=user)
    with raises_code(ActionError, "suspended"):
        undo(merged=merged, by=user)
    with raises_code(ActionError, "suspended"):
        merge(duplicate=kept, kept=load(club("Seals"), "third"), by=user)


def test_a_failed_merge_alters_nothing(kept, duplicate, user, monkeypatch) -> None:
    before = snapshot()
    monkeypatch.setattr(ListingMerge, "save", lambda *args, **kwargs: 1 / 0)

    with pytest.raises(ZeroDivisionError):
        merge(duplicate=duplicate, kept=kept, by=user)

    assert snapshot() == before


def test_an_editor_compares_merges_and_undoes(editor, kept, duplicate) -> None:
    for service in (kept, duplicate):
        service.organization = Organization.objects.create(name=f"Owner {service.pk}")
        service.save()
    provider = Provider.objects.create(email="coach@example.org", joined_on=DAY)
    ProviderAccess.objects.create(provider=provider, organization=duplicate.organization, given_on=DAY)
    url = reverse("service:merge", args=[kept.pk])
    assert page(editor, url, duplicate="nonsense").select(".error-message")

    assert page(editor, url, duplicate=uuid4()).select(".error-message")
    preview = page(editor, url, duplicate=duplicate.pk)
    assert "Not kept: A swim." in text(preview)
    assert "coach@example.org" in text(preview.select_one(".help-warning"))
    signed_in("Moderator").post(f"{url}?duplicate={duplicate.pk}")
    assert not ListingMerge.objects.exists()
    editor.post(f"{url}?duplicate={duplicate.pk}", follow=True)

    assert list(provider.listings()) == [kept]
    assert "Otter Club" not in text(page(editor, reverse("service:index")))
    for name in ("edit", "delete", "history"):
        assert str(kept.pk) in editor.get(reverse(f"service:{name}", args=[duplicate.pk])).url
    editor.post(page(editor, url).select_one("form[action*=undo]")["action"])
    assert list(provider.listings()) == [duplicate]


def test_an_imported_listings_form_starts_with_its_name(editor, kept) -> None:
    form = page(editor, reverse("service:edit", args=[kept.pk]))

    assert text(form.select_one("[data-listing-form]")).startswith("Essentials Name")


def test_changed_row_of_a_merged_duplicate_is_reported(user) -> None:
    first = "ID,Name,Times\n1,Quince Club,Monday 4-5pm\n2,Quince Youth Club,Tuesday 6-7pm\n"
    second = first.replace("Tuesday", "Wednesday")
    import_csv(first)
    merge(duplicate=get_listing("Quince Youth Club"), kept=get_listing("Quince Club"), by=user)

    assert is_empty(import_csv(first))
    plan = import_csv(second)
    # A scheduled import discards an empty plan unseen.
    assert not is_empty(plan)
    assert "merged into “Quince Club”" in plan.rows.get(name="Quince Youth Club").reason
    table = csv_table.rows(BytesIO(second.encode()), source="table", columns={})
    assert import_services(table, source="table").held_back == 1
