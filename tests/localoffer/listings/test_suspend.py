"""A suspended listing disappears from every public URL, and the reason stays private."""

from datetime import timedelta

import pytest
from django.db import IntegrityError, transaction
from django.db.models import ProtectedError
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from cms.models import User
from localoffer.exceptions import ActionError
from localoffer.imports.actions.run import import_services
from localoffer.listings.actions.suspend import lift, suspend
from localoffer.listings.admin.bulk_actions import SuspendNow
from localoffer.models import Service, Status, Suspension
from tests.accounts import signed_in
from tests.errors import raises_code
from tests.localoffer.listings.support import LISTING_URL, fetch_text, get_public_urls
from tests.localoffer.support.council import LISTINGS, page, text
from tests.localoffer.support.editors import dashboard_links, form_of
from tests.localoffer.support.oruk_feed import FEED, get, names

pytestmark = pytest.mark.usefixtures("council")
REASON = "A disclosure about a quokka"
NAME = "Saturday swimming"


@pytest.fixture
def swimming(council: None) -> Service:
    return Service.objects.get(name=NAME)


@pytest.fixture
def staff_user(council: None) -> User:
    return User.objects.create_user(email="keeper@example.org")


@pytest.fixture
def moderator(council: None) -> Client:
    return signed_in("Moderator")


def test_moderator_dashboard_shows_only_their_tasks(moderator: Client, swimming: Service) -> None:
    Service.objects.filter(pk=swimming.pk).update(flagged_on=timezone.localdate())
    lines = dashboard_links(moderator)
    assert list(lines) == ["1 listing flagged for checking"]
    assert moderator.get(lines["1 listing flagged for checking"]).status_code == 200


def test_bulk_suspend_preserves_an_existing_reason(swimming: Service, staff_user: User) -> None:
    suspend(service=swimming, reason=REASON, by=staff_user)  # `swimming` is now stale

    SuspendNow.execute_action([swimming], by=staff_user, data={"reason": "Another"})

    assert Suspension.objects.get().reason == REASON


def test_suspended_listing_is_removed_from_every_public_url(
    client: Client, swimming: Service, staff_user: User, django_capture_on_commit_callbacks
) -> None:
    addresses = get_public_urls(swimming)
    before = {address for address in addresses if NAME.lower() in fetch_text(client, address).lower()}
    assert before == set(addresses)

    with django_capture_on_commit_callbacks(execute=True):
        suspend(service=swimming, reason=REASON, by=staff_user)

    for address in addresses:
        content = fetch_text(client, address).lower()
        assert NAME.lower() not in content, address
        assert "quill pool" not in content, address
        assert "quokka" not in content, address
        assert "suspen" not in content, address


def test_page_and_shortlist_say_it_is_not_available(client: Client, swimming: Service, staff_user: User) -> None:
    suspend(service=swimming, reason=REASON, by=staff_user)

    gone = page(client, LISTING_URL, status=410)
    assert text(gone.h1) == "This listing is not available"
    assert "These similar listings might help." in text(gone.main)
    kept = page(client, "/local-offer/my-list/", ids=swimming.pk.hex)
    assert "This listing is not available. See similar listings" in text(kept.main)
    assert kept.select_one(f'a[href="{LISTING_URL}"]')


def test_feed_omits_a_suspended_listing_that_was_never_public(client: Client, council: None, staff_user: User) -> None:
    since = timezone.now()
    proposal = Service.objects.create(name="Proposed", status=Status.INACTIVE)
    suspend(service=proposal, reason=REASON, by=staff_user)

    assert names(client, modified_after=since.isoformat()) == set()
    assert client.get(f"{FEED}/services/{proposal.pk}").status_code == 404


def test_feed_returns_an_inactive_stub(client: Client, swimming: Service, staff_user: User) -> None:
    since = timezone.now()
    suspend(service=swimming, reason=REASON, by=staff_user)

    stub = get(client, f"/services/{swimming.pk}")

    assert stub.pop("last_modified")
    assert stub == {"id": str(swimming.pk), "name": NAME, "status": "inactive"}
    assert names(client, modified_after=since.isoformat()) == {NAME}
    assert names(client, modified_after=since.isoformat(), search="no such word") == {NAME}
    assert names(client, modified_after=(timezone.now() + timedelta(days=1)).isoformat()) == set()
    assert NAME not in names(client)


def test_lifting_a_suspension_restores_the_listing(
    client: Client, swimming: Service, staff_user: User, django_capture_on_commit_callbacks
) -> None:
    with django_capture_on_commit_callbacks(execute=True):
        suspend(service=swimming, reason=REASON, by=staff_user)
        with raises_code(ActionError, "reason_required"):
            lift(service=swimming, reason=" ", by=staff_user)
        lift(service=swimming, reason="It was another club", by=staff_user)

    assert client.get(LISTING_URL).status_code == 200
    assert NAME in fetch_text(client, "/local-offer/search/?q=swimming")
    once = Suspension.objects.get()
    assert (once.reason, once.lifted_because, once.suspended_by, once.lifted_by) == (
        REASON,
        "It was another club",
        staff_user.pk,
        staff_user.pk,
    )


def test_suspension_needs_a_reason_and_cannot_be_duplicated(swimming: Service, staff_user: User) -> None:
    with raises_code(ActionError, "reason_required"):
        suspend(service=swimming, reason="\n", by=staff_user)
    suspend(service=swimming, reason=REASON, by=staff_user)
    with raises_code(ActionError, "already_suspended"):
        suspend(service=swimming, reason="Again", by=staff_user)
    with pytest.raises(IntegrityError), transaction.atomic():
        Suspension.objects.create(service=swimming, reason="Again", suspended_by=staff_user.pk)


def test_suspension_survives_imports_and_edits_and_blocks_deletion(
    client: Client, swimming: Service, staff_user: User
) -> None:
    suspend(service=swimming, reason=REASON, by=staff_user)

    import_services([item | {"description": "New words."} for item in LISTINGS], source="test")
    listing = Service.objects.get(pk=swimming.pk)
    listing.status = "active"
    listing.save()

    assert client.get(LISTING_URL).status_code == 410
    with pytest.raises(ProtectedError):
        listing.delete()


def test_reason_is_not_in_the_history(swimming: Service, staff_user: User) -> None:
    suspend(service=swimming, reason=REASON, by=staff_user)
    lift(service=swimming, reason=REASON, by=staff_user)

    assert "Suspended" in {row["history_change_reason"] for row in swimming.history.values()}
    assert "quokka" not in str(list(swimming.history.values()))


def test_moderator_can_suspend_and_lift(moderator: Client, swimming: Service) -> None:
    address = reverse("service:suspend", args=[swimming.pk])
    assert address in moderator.get(reverse("service:index")).content.decode()

    moderator.post(address, form_of(moderator, address) | {"reason": REASON})

    assert Service.objects.get(pk=swimming.pk).suspended_on
    assert REASON in moderator.get(address).content.decode()
    moderator.post(address, form_of(moderator, address) | {"reason": "All is well"})
    assert Service.objects.get(pk=swimming.pk).is_public


def test_stale_suspend_form_does_not_lift_a_suspension(moderator: Client, swimming: Service, staff_user: User) -> None:
    address = reverse("service:suspend", args=[swimming.pk])
    form = form_of(moderator, address)
    suspend(service=swimming, reason="Another reason", by=staff_user)

    response = moderator.post(address, form | {"reason": REASON}).content.decode()

    assert "already suspended" in response
    assert REASON in response
    assert Service.objects.get(pk=swimming.pk).suspended_on


def test_editor_cannot_read_the_reason_or_lift(moderator: Client, swimming: Service, staff_user: User) -> None:
    suspend(service=swimming, reason=REASON, by=staff_user)
    editor, address = signed_in("Editor"), reverse("service:suspend", args=[swimming.pk])

    edit = editor.get(reverse("service:edit", args=[swimming.pk])).content.decode()
    index = editor.get(f"{reverse('service:index')}?to_do=suspended").content.decode()

    assert "Suspended since" in edit
    assert NAME in index
    assert "quokka" not in edit + index
    assert address not in edit + index
    assert "quokka" not in editor.get(address, follow=True).content.decode()
    editor.post(address, {"act": "lift", "reason": "I want it back"})
    assert Service.objects.get(pk=swimming.pk).suspended_on
