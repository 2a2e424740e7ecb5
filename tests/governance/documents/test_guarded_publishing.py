"""Only board decisions publish a governed page.

The editor, bulk actions, scheduling, the API, the shell and superusers are either denied or change nothing public.
"""

from datetime import timedelta

import pytest
from django.core.exceptions import PermissionDenied
from django.core.management import call_command
from django.db.models import ProtectedError
from django.test import Client
from django.urls import reverse
from django.utils import timezone
from wagtail.actions import action_registry
from wagtail.models import APIToken, Locale, Page, Revision

from cms.models import HomePage, StandardPage, StrategiesPage, StrategyPage
from governance.audit import integrity
from governance.states import EditionState
from tests import databases
from tests.governance.support import governed_page
from tests.governance.support.approval_rounds import body_of

pytestmark = pytest.mark.django_db


@pytest.fixture(
    scope="module",
    params=[governed_page.awaiting_approval, governed_page.adopted_then_edited],
    ids=["on its route", "adopted, then edited"],
)
def module_data(request, django_db_setup, django_db_blocker):
    with django_db_blocker.unblock(), databases.rolled_back():
        yield {"governed": request.param(), "root": governed_page.superuser()}


# The admin


def test_the_editors_button_does_not_publish(governed, root):
    url = reverse("wagtailadmin_pages:edit", args=[governed.page.pk])
    before = governed.page.live

    shown = root.get(url).content.decode()
    response = root.post(url, governed_page.editor_form(governed.page, **{"action-publish": "1"}))

    assert 'name="action-publish"' not in shown
    assert response.status_code in (200, 302)
    assert governed.page.live == before
    assert governed.unchanged()


def test_an_editor_cannot_change_a_page_on_its_route(governed, root):
    url = reverse("wagtailadmin_pages:edit", args=[governed.page.pk])
    before = governed.draft

    root.post(url, governed_page.editor_form(governed.page))

    assert (governed.draft == before) == (governed.edition.state == EditionState.IN_GOVERNANCE)
    assert governed.unchanged()


def test_a_new_page_cannot_be_created_live(governed, root):
    shelf = StrategiesPage.objects.get()
    url = reverse("wagtailadmin_pages:add", args=["cms", "strategypage", shelf.pk])
    new = StrategyPage(title="Another", slug="another")

    root.post(url, governed_page.editor_form(new, **{"action-publish": "1"}))

    assert not StrategyPage.objects.filter(slug="another", live=True).exists()
    assert governed.unchanged()


def test_bulk_actions_do_not_affect_page(governed, root):
    before = governed.page

    for bulk in ("publish", "unpublish", "delete", "move"):
        url = reverse("wagtail_bulk_action", args=["wagtailcore", "page", bulk])
        root.post(
            f"{url}?id={before.pk}",
            {"include_descendants": "on", "chooser": HomePage.objects.get().pk, "type_to_confirm": "x"},
        )
        assert (governed.page.live, governed.page.path) == (before.live, before.path), bulk

    assert governed.unchanged()


def test_bulk_actions_on_parent_do_not_affect_page(governed, root):
    before = governed.page.live

    for bulk in ("unpublish", "publish"):
        url = reverse("wagtail_bulk_action", args=["wagtailcore", "page", bulk])
        root.post(f"{url}?id={StrategiesPage.objects.get().pk}", {"include_descendants": "on"})
        assert governed.page.live == before, bulk

    assert governed.unchanged()


def test_no_view_of_the_admin_unpublishes_deletes_moves_or_unlocks_it(governed, root):
    before = governed.page

    for view in ("unpublish", "delete", "move", "unlock", "set_privacy"):
        root.post(
            reverse(f"wagtailadmin_pages:{view}", args=[before.pk]),
            {"new_parent_page": HomePage.objects.get().pk, "restriction_type": "login"},
        )
        now = governed.page
        assert (now.live, now.path, now.locked) == (before.live, before.path, before.locked), view

    assert governed.unchanged()


def test_the_admin_makes_no_live_copy(governed, root):
    for choice in ("publish_copies", "alias"):
        root.post(
            reverse("wagtailadmin_pages:copy", args=[governed.page.pk]),
            {
                "new_title": "Copy",
                "new_slug": choice,
                "new_parent_page": StrategiesPage.objects.get().pk,
                choice: "on",
            },
        )
        assert not Page.objects.filter(slug=choice, live=True).exists(), choice

    assert governed.unchanged()


def test_an_editor_may_copy_the_text_into_a_new_draft(governed, root):
    root.post(
        reverse("wagtailadmin_pages:copy", args=[governed.page.pk]),
        {"new_title": "Copy", "new_slug": "copy", "new_parent_page": StrategiesPage.objects.get().pk},
    )

    assert Page.objects.get(slug="copy").live is False
    assert governed.unchanged()


# The schedule


def test_schedule_is_ignored_and_other_pages_still_publish(governed):
    past = timezone.now() - timedelta(minutes=5)
    other = HomePage.objects.get().add_child(instance=StandardPage(title="Opening hours", slug="hours", live=False))
    Revision.objects.filter(pk=other.save_revision().pk).update(approved_go_live_at=past + timedelta(minutes=1))
    Revision.objects.filter(pk=governed.draft.pk).update(approved_go_live_at=past)
    before = governed.page.live

    call_command("publish_scheduled")

    other.refresh_from_db()
    assert other.live
    assert governed.page.live == before
    assert not Revision.objects.exclude(approved_go_live_at=None).exists()
    assert governed.unchanged()


def test_expiry_does_not_change_public_text(governed):
    Page.objects.filter(pk=governed.page.pk).update(live=True, expire_at=timezone.now() - timedelta(minutes=5))

    call_command("publish_scheduled")

    assert governed.unchanged()


# The API and the actions behind it


@pytest.fixture
def api(governed, settings):
    settings.ROOT_URLCONF = "tests.governance.support.api_urls"
    user = governed_page.get_user_model().objects.get(email="root@example.org")
    token = APIToken.generate_token()
    APIToken.objects.create(user=user, name="test", prefix=token[:16], key_hash=APIToken.hash_token(token))

    def call(method, path, data=None):
        return getattr(Client(), method)(
            f"/api/v3/pages/{governed.page.pk}/{path}",
            data or {},
            content_type="application/json",
            headers={"Authorization": f"Bearer {token}"},
        )

    return call


def test_api_denies_publish_unpublish_and_delete(governed, api):
    before = governed.page.live

    for action in ("publish", "unpublish", "delete"):
        response = api("delete" if action == "delete" else "post", f"actions/{action}/")
        assert (response.status_code, governed.page.live) == (403, before), action

    assert governed.unchanged()


def test_a_superuser_cannot_move_or_copy_it_live_through_the_api(governed, api):
    moved = api("post", "actions/move/", {"destination_id": HomePage.objects.get().pk})
    copied = api("post", "actions/copy/", {"destination_id": StrategiesPage.objects.get().pk, "slug": "copy"})
    aliased = api("post", "actions/create_alias/", {"destination_id": StrategiesPage.objects.get().pk, "slug": "alias"})

    assert [response.status_code for response in (moved, copied, aliased)] == [403, 403, 403]
    assert not Page.objects.filter(slug__in=["copy", "alias"]).exists()
    assert governed.unchanged()


def test_a_superuser_cannot_publish_an_edit_through_the_api(governed, api):
    response = api("patch", "", {"title": governed_page.UNAPPROVED, "meta": {"action": "publish"}})

    assert response.status_code == 403
    assert governed.unchanged()


def test_api_revert_does_not_publish(governed, api):
    api("post", "actions/revert/", {"revision_id": governed.page.revisions.earliest("pk").pk})

    assert governed.unchanged()


def test_the_publish_action_is_refused_to_a_superuser(governed, root):
    user = governed_page.get_user_model().objects.get(email="root@example.org")
    action = action_registry.get_action_class(Page, "publish")

    with pytest.raises(PermissionDenied):
        action(governed.draft, user=user).execute()

    assert governed.unchanged()


# A shell


def test_a_revision_published_from_a_shell_is_refused(governed):
    with pytest.raises(PermissionDenied):
        governed.draft.publish()

    assert governed.unchanged()


def test_skipping_permission_checks_still_requires_approval(governed):
    with pytest.raises(PermissionDenied):
        governed.page.publish(governed.draft, skip_permission_checks=True)

    assert governed.unchanged()


def test_publishing_through_the_base_page_changes_nothing(governed):
    base = Page.objects.get(pk=governed.page.pk)

    Page.publish(base, governed.draft)

    assert governed.page.live
    assert len(integrity.verify().differences) == 1, "the clerk is told"
    assert governed.unchanged()


def test_updating_live_changes_nothing(governed):
    StrategyPage.objects.filter(pk=governed.page.pk).update(live=True, title=governed_page.UNAPPROVED, summary="New")

    assert governed.unchanged()


def test_saving_a_live_page_changes_nothing(governed):
    page = governed.page
    page.live, page.title, page.body = True, governed_page.UNAPPROVED, body_of(governed_page.UNAPPROVED)
    page.save()

    assert governed.unchanged()


def test_unpublishing_from_a_shell_is_refused_and_the_base_page_harmless(governed):
    with pytest.raises(PermissionDenied):
        governed.page.unpublish()
    Page.objects.get(pk=governed.page.pk).unpublish()

    assert governed.unchanged()


def test_moving_it_in_a_shell_changes_nothing(governed):
    url = governed.edition.get_absolute_url()
    Page.objects.filter(pk=governed.page.pk).update(live=True)

    governed.page.move(HomePage.objects.get(), pos="last-child")

    status, _ = governed_page.read(f"/{governed.page.slug}/")
    assert status == (404 if governed.edition.state == EditionState.IN_GOVERNANCE else 302)
    assert governed_page.read(url) == governed.seen[url]
    assert governed.unchanged()


def test_deleting_the_page_is_refused(governed):
    with pytest.raises(ProtectedError):
        Page.objects.get(pk=governed.page.pk).delete()

    assert governed.unchanged()


def test_deleting_the_pages_above_is_refused(governed):
    with pytest.raises(ProtectedError):
        StrategiesPage.objects.get().delete()

    assert governed.unchanged()


# Copies, aliases and translations


def _copies(governed):
    """Yield a live copy and a live alias outside the index page, created in code."""
    home, page = HomePage.objects.get(), governed.page
    Page.objects.filter(pk=page.pk).update(live=True)
    page = governed.page
    yield page.copy(to=home, keep_live=True, update_attrs={"slug": "copied"})
    yield page.create_alias(parent=home, update_slug="aliased")


def test_a_live_copy_shows_nothing(governed):
    copy, _ = _copies(governed)

    assert copy.live
    assert any(f"Page {copy.pk} " in difference for difference in integrity.verify().differences)
    assert governed_page.read("/copied/")[0] == 404
    assert governed.unchanged()


def test_an_alias_leads_to_the_edition_if_that_is_public(governed):
    _, alias = _copies(governed)

    response = Client().get("/aliased/")

    assert alias.live
    if governed.edition.state == EditionState.IN_FORCE:
        assert response.headers["Location"] == governed.edition.get_absolute_url()
    else:
        assert response.status_code == 404
    assert governed.unchanged()


def test_a_governed_page_cannot_be_translated(governed):
    welsh = Locale.objects.create(language_code="cy")

    with pytest.raises(PermissionDenied):
        governed.page.copy_for_translation(welsh, copy_parents=True)

    assert not Page.objects.filter(locale=welsh).exists()
    assert governed.unchanged()


def test_sitemap_and_page_url_point_to_edition(governed, client):
    page = governed.page
    sitemap = client.get("/sitemap.xml").text

    assert page.url == governed.edition.get_absolute_url()
    assert sitemap.count(f"{page.url}</loc>") == (governed.edition.state == EditionState.IN_FORCE)


def test_editors_still_see_the_draft(governed, root):
    response = root.get(reverse("wagtailadmin_pages:view_draft", args=[governed.page.pk]))

    assert response.status_code == 200
    assert governed.page.get_latest_revision_as_object().readable_html() in response.content.decode()


def test_the_public_does_not_see_the_draft_view(governed):
    assert governed_page.read(reverse("wagtailadmin_pages:view_draft", args=[governed.page.pk]))[0] == 302
