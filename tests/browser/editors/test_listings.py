"""Directory admin tasks, and their effect on public pages and feeds."""

import json
import re
from collections.abc import Callable

import pytest
from django.core.management import call_command
from django.db.models import Count
from playwright.sync_api import Page, expect

from localoffer.coverage.selectors import get_checklist
from localoffer.lib import safe_http
from localoffer.listings.link_checker import get_broken_links
from localoffer.models import Service, Term, WebLink
from tests.browser.support import checks
from tests.browser.support.navigation import follow
from tests.browser.support.screenshots import take_responsive_screenshots as looked_at
from tests.localoffer.support.local_server import serving

SWIM = "/local-offer/services/quiet-swim-with-hoist-and-pool-lift/"


def test_merge_term_and_undo(editor: Page) -> None:
    used = Term.objects.of("need").filter(children=None).annotate(listings=Count("services")).filter(listings__gt=0)
    old = used.order_by("listings", "pk")[0]  # the least used term, because its listings are reindexed twice
    into = old.vocabulary.terms.exclude(pk__in=[old.pk, old.parent_id]).order_by("-pk")[0]

    editor.goto("/admin/term/tree/")
    looked_at(editor, "words")
    follow(editor.get_by_role("link", name=f"Merge {old.name}", exact=True))
    editor.get_by_label("Into").select_option(str(into.pk))
    looked_at(editor, "words-merge-into")
    follow(editor.get_by_role("button", name="Preview merge"))
    expect(editor.get_by_text(re.compile(f"will move to “{re.escape(str(into))}”"))).to_be_visible()
    checks.assert_accessible(editor)
    looked_at(editor, "words-merge-preview")
    follow(editor.get_by_role("button", name="Merge"))
    expect(editor.get_by_text("Links that use its code still work.")).to_be_visible()

    editor.goto(f"/local-offer/search/?need={old.code}")
    expect(editor.get_by_role("heading", name=re.compile("result|help|found", re.IGNORECASE)).first).to_be_visible()
    looked_at(editor, "words-old-code")
    editor.goto("/admin/term/merges/")
    checks.assert_accessible(editor)
    looked_at(editor, "words-merges")
    follow(editor.get_by_role("link", name=re.compile(f"^Undo.*{re.escape(old.name)}")))
    looked_at(editor, "words-undo")
    follow(editor.get_by_role("button", name="Undo"))
    expect(editor.get_by_text("has been restored.")).to_be_visible()
    assert Term.objects.filter(pk=old.pk).exists()


def test_webhook_delivery_appears_in_log(officer: Callable[..., Page], monkeypatch: pytest.MonkeyPatch) -> None:
    administrator = officer("admin")
    administrator.goto("/admin/webhooks/")
    checks.assert_accessible(administrator)
    looked_at(administrator, "webhooks")
    follow(administrator.get_by_role("link", name="Add webhook").first)
    administrator.get_by_role("textbox", name="Name").fill("Avonford health")
    administrator.get_by_role("textbox", name="URL").fill("https://avonford.example.org/told")
    administrator.get_by_role("checkbox", name="Active").check()
    looked_at(administrator, "webhook-add")
    follow(administrator.get_by_role("button", name="Create"))

    service = Service.objects.get(name__startswith="Quiet swim")
    service.alert = "Bring a towel"
    service.save()
    ask = safe_http.send_request
    with serving() as receiver:  # the receiver is on localhost, which is blocked outside tests
        monkeypatch.setattr(safe_http, "is_public", lambda address: address == "127.0.0.1")
        monkeypatch.setattr(
            safe_http, "send_request", lambda method, address, **more: ask(method, receiver.address, **more)
        )
        call_command("send_webhooks")
    assert json.loads(receiver.asked[-1].body)["data"]["id"] == str(service.pk)
    assert receiver.asked[-1].headers["webhook-signature"].startswith("v1,")

    administrator.goto("/admin/webhooks/")
    follow(administrator.get_by_role("link", name="Avonford health"))
    checks.assert_accessible(administrator)
    looked_at(administrator, "webhook")
    administrator.goto("/admin/webhook_messages/")
    row = administrator.get_by_role("row").filter(has_text="Avonford health").first
    expect(row).to_contain_text("service.changed")
    expect(row).to_contain_text("HTTP 200")
    checks.assert_accessible(administrator)
    looked_at(administrator, "webhook-log")
    feed = administrator.request.get("/local-offer/changes.atom").text()
    assert f"Changed: {service.name}" in feed


def test_edit_coverage_requirement(editor: Page) -> None:
    # The demo has no partly covered requirement, so make one: it has a guide, and now needs a listing too.
    line = next(each for each in get_checklist().lines if each.guides and not each.listing_count)
    line.row.listings_needed = 1
    line.row.save()
    editor.goto("/admin/")
    editor.get_by_text("Housekeeping").click()
    for kind in editor.locator(".home-kind summary", has_text="Fill gaps").all():
        kind.click()
    follow(editor.get_by_role("link", name=re.compile("on the coverage checklist")).first)
    looked_at(editor, "coverage")
    expect(editor.get_by_role("link", name=re.compile(f"^{line.row.code}"))).to_have_count(2)  # also among the gaps
    follow(editor.get_by_role("link", name=line.row.code, exact=True).first)
    editor.get_by_role("checkbox", name="Needs a listing").set_checked(bool(line.listing_count))
    editor.get_by_role("checkbox", name="Needs a guide").set_checked(bool(line.guides))
    looked_at(editor, "coverage-row")
    follow(editor.get_by_role("button", name="Save"))
    editor.goto("/admin/coverage/checklist/")
    expect(editor.get_by_role("link", name=re.compile(f"^{line.row.code}"))).to_have_count(1)  # only in the full table
    follow(editor.get_by_role("link", name="View live"))

    expect(editor.get_by_text(line.row.plain_words).first).to_be_visible()
    looked_at(editor, "coverage-public")


def test_edit_short_breaks_statement(editor: Page) -> None:
    editor.goto("/admin/short_breaks/")
    checks.assert_accessible(editor)
    looked_at(editor, "short-breaks")
    editor.get_by_role("textbox", name="How to challenge a decision").fill("Ask us for a second look within 20 days.")
    looked_at(editor, "short-breaks-words")
    follow(editor.get_by_role("button", name="Save", exact=True))

    editor.goto("/admin/short_breaks/")
    follow(editor.get_by_role("link", name="View live"))
    expect(editor.get_by_text("Ask us for a second look within 20 days.")).to_be_visible()
    looked_at(editor, "short-breaks-public")


def test_suspend_and_restore_listing(officer: Callable[..., Page], phone: Page, live_demonstration: str) -> None:
    moderator = officer("moderator")
    moderator.goto("/admin/service/?q=Quiet+swim")
    moderator.get_by_role("row").filter(has_text="Quiet swim").first.get_by_role("button").click()
    looked_at(moderator, "suspend-list")
    follow(moderator.get_by_role("link", name="Suspend now"))
    moderator.get_by_label("Reason").fill("A worry about the hoist.")
    checks.assert_accessible(moderator)
    looked_at(moderator, "suspend")
    follow(moderator.get_by_role("button", name="Suspend now"))
    expect(moderator.get_by_text("Families are told that it is not available.")).to_be_visible()

    phone.goto(live_demonstration + SWIM)
    expect(phone.get_by_role("heading", name="This listing is not available")).to_be_visible()
    assert "hoist" not in phone.locator("main").inner_text().casefold()
    looked_at(phone, "suspended-public")

    moderator.goto("/admin/service/?to_do=suspended&q=Quiet+swim")
    moderator.get_by_role("row").filter(has_text="Quiet swim").first.get_by_role("button").click()
    follow(moderator.get_by_role("link", name="Review suspension"))
    expect(moderator.get_by_text("A worry about the hoist.")).to_be_visible()
    looked_at(moderator, "suspended")
    moderator.get_by_label("Reason").fill("The hoist was looked at.")
    follow(moderator.get_by_role("button", name="Lift suspension"))
    phone.reload()
    expect(phone.get_by_role("heading", name="Quiet swim").first).to_be_visible()


def test_editor_fixes_broken_link(editor: Page) -> None:
    link = WebLink.objects.broken().order_by("pk")[0]
    service = Service.objects.published().filter(url=link.address).order_by("name")[0]

    editor.goto("/admin/")
    looked_at(editor, "to-do")
    editor.get_by_text("Housekeeping").click()
    follow(editor.get_by_role("link", name=re.compile("listings? with broken links")))
    checks.assert_accessible(editor)
    looked_at(editor, "broken-links")
    follow(editor.get_by_role("link", name=service.name).first)
    expect(editor.get_by_text(f"Broken link: {link.address}").first).to_be_visible()
    looked_at(editor, "broken-link-listing")
    editor.get_by_role("textbox", name="Website").fill("https://example.org/found-again")
    follow(editor.get_by_role("button", name="Save", exact=True))

    service.refresh_from_db()
    assert service.url == "https://example.org/found-again"
    assert get_broken_links(service) == []


def create_in_chooser(editor: Page, action: str, name: str) -> None:
    editor.get_by_role("tab", name=action).click()
    editor.get_by_role("tabpanel", name=action).get_by_label("Name").fill(name)
    editor.get_by_role("button", name=action).click()
    editor.locator(".modal").wait_for(state="detached")


def test_the_type_decides_which_sections_are_offered(editor: Page) -> None:
    editor.goto("/admin/service/new/")
    sections = editor.get_by_role("heading", name=re.compile("^(Referrals|Admissions)$"))
    hint = editor.get_by_text("For a club, change the type")

    editor.locator("#id_kind").select_option("setting")
    expect(sections).to_have_text(["Referrals", "Admissions"])
    expect(hint).to_be_visible()

    editor.locator("#id_kind").select_option("activity")
    expect(sections).to_have_count(0)
    expect(hint).to_be_hidden()

    editor.get_by_role("heading", name="Who it is for").click()
    editor.get_by_label("Counts as a short break").select_option(label="Yes")
    expect(sections).to_have_text(["Referrals"])


def test_add_a_club_with_a_new_venue_and_organisation(editor: Page) -> None:
    editor.goto("/admin/service/new/")
    editor.locator("#id_name").fill("Saturday drumming")
    editor.locator("#id_kind").select_option("activity")
    editor.locator("#id_description").fill("Drumming for disabled children.")
    editor.get_by_role("button", name="Choose an organisation").click()
    create_in_chooser(editor, "Create organisation", "Drum Trust")
    editor.get_by_role("button", name="Add session").click()
    editor.get_by_role("checkbox", name="Saturday").check()
    editor.get_by_role("checkbox", name="Second", exact=True).check()
    editor.get_by_label("Starts at").fill("10am")
    expect(editor.locator(".session__preview li")).to_contain_text(["Saturday"] * 5)

    editor.get_by_role("button", name="Add venue").click()
    editor.get_by_role("button", name="Choose a venue").click()
    create_in_chooser(editor, "Create venue", "Drum Hall")
    editor.get_by_role("button", name="Add price").click()
    editor.get_by_label("Pounds (0 if free)").fill("4")
    editor.get_by_role("button", name="Add phone number").click()
    editor.get_by_role("textbox", name="Number").fill("024 7600 0000")
    checks.assert_accessible(editor)
    follow(editor.get_by_role("button", name="Publish"))

    expect(editor.get_by_text("published. In What’s on.")).to_be_visible()
    service = Service.objects.get(name="Saturday drumming")
    assert (service.schedules.get().byday, service.places.get().location.name) == ("2SA", "Drum Hall")
    assert (service.organization.name, service.cost_options.get().amount) == ("Drum Trust", 4)
