"""Send every public and private-link form as a browser does, with the CSRF check on."""

import inspect
import re
from datetime import timedelta

import pytest
from allauth.mfa.recovery_codes.internal.auth import RecoveryCodes
from allauth.mfa.totp.internal.auth import TOTP, generate_totp_secret
from django.core import mail
from django.core.files.base import ContentFile
from django.urls import URLResolver, get_resolver, reverse
from django.utils import timezone
from django.views.generic import RedirectView
from wagtail.documents import get_document_model
from wagtail.models import Collection, CollectionViewRestriction, PageViewRestriction

from cms.models import StandardPage, User, WeeklyEmailPreference
from governance.coproduction.consultations.actions import consultations
from governance.decisions.actions import confirm
from governance.models import Confirmation, Terms
from governance.plan.rounds.actions import rounds
from localoffer.bootstrap import set_up_change_rules
from localoffer.lib import antispam
from localoffer.models import GuideIndexPage, GuideOwner, GuidePage, Organization, Provider, ProviderAccess, Service
from localoffer.providers import editable_fields
from localoffer.reviews.actions import request as review_requests
from localoffer.reviews.guides import actions as guide_actions
from tests.factories import governance as making
from tests.governance.coproduction.consultations.support import COMMENT_TEXT, circulate, consultation_details
from tests.governance.support import approval_rounds, plans
from tests.journeys.support import Browser
from tests.localoffer.support.council import TODAY

pytestmark = [pytest.mark.everyday, pytest.mark.django_db]

PASSWORD = "a long new password"
# Routes whose views do not refuse a POST, though no public page has a form for them.
WITHOUT_A_PUBLIC_FORM = {
    # Pages, files and redirects.
    "wagtail_serve",
    "wagtaildocs_serve",
    "wagtailcore_login",
    "account_confirm_email",
    "account_email_verification_sent",
    "openid_connect_callback",
    # For someone who has signed in.
    "account_change_password",
    "account_email",
    "account_logout",
    "account_reauthenticate",
    "account_set_password",
    "mfa_activate_totp",
    "mfa_deactivate_totp",
    "mfa_generate_recovery_codes",
    "mfa_reauthenticate",
    "mfa_replace_totp",
    # Parts of allauth that are turned off.
    "account_confirm_login_code",
    "account_confirm_reauthentication_code",
    "account_request_reauthentication_code",
    "account_signup",
}
# It needs an identity provider, which tests/browser/editors/test_single_sign_on.py starts.
SENT_IN_A_REAL_BROWSER = {"single_sign_on"}

routes_by_test = {}


def sends(*routes):
    """Declare the routes that a test sends forms to. The `browser` fixture checks that it does."""

    def register(test):
        routes_by_test[test] = set(routes)
        return test

    return register


def iter_post_routes(patterns, prefix="", namespace=""):
    """Yield the name of each route that may accept a POST, except those of the admin and the read-only API."""
    for pattern in patterns:
        path = prefix + str(pattern.pattern).lstrip("^")
        if path.startswith(("admin/", "api/oruk/")):
            continue
        if isinstance(pattern, URLResolver):
            inner = f"{namespace}{pattern.namespace}:" if pattern.namespace else namespace
            yield from iter_post_routes(pattern.url_patterns, path, inner)
        elif may_accept_post(pattern.callback):
            yield namespace + (pattern.name or path)


def may_accept_post(view):
    """Return False for a redirect, or a view whose class or `require_http_methods` decorator refuses a POST."""
    if view_class := getattr(view, "view_class", None):
        return hasattr(view_class, "post") and view_class is not RedirectView
    if methods := inspect.getclosurevars(view).nonlocals.get("request_method_list"):
        return "POST" in methods
    return may_accept_post(view.__wrapped__) if hasattr(view, "__wrapped__") else True


def test_every_route_that_accepts_a_form_has_a_test_here():
    tested = set().union(*routes_by_test.values())

    assert set(iter_post_routes(get_resolver().url_patterns)) == tested | WITHOUT_A_PUBLIC_FORM | SENT_IN_A_REAL_BROWSER


@pytest.fixture
def browser(request, monkeypatch):
    monkeypatch.setattr(antispam, "MIN_AGE_SECONDS", 0)
    browser = Browser()
    yield browser
    assert browser.posted == routes_by_test[request.function]


@pytest.fixture
def send(browser, django_capture_on_commit_callbacks):
    """Fill in fields that the form has, press the first button with this label, and expect no error."""

    def send(label, values=None):
        values = values or {}
        buttons = browser.page.select("form[method=post] button")
        matches = [button for button in buttons if label in " ".join(button.text.split())]
        assert matches, [button.text.strip() for button in buttons]
        fields = {field["name"] for field in matches[0].find_parent("form").select("[name]")}
        assert values.keys() <= fields
        with django_capture_on_commit_callbacks(execute=True):
            browser.press(matches[0], values)
        assert not browser.page.select(".govuk-error-summary, .govuk-error-message, .errorlist")

    return send


@pytest.fixture
def club(new_council):
    set_up_change_rules()
    club = Service.objects.get(name="Saturday swimming")
    club.organization = Organization.objects.create(name="Quill Swimmers", email="hello@quill.example")
    club.save()
    return club


def find_in_last_email(pattern):
    return re.search(pattern, mail.outbox[-1].body, re.MULTILINE).group()


def get_first_choice(browser, name):
    return browser.page.select_one(f"input[name='{name}'], select[name='{name}'] option:not([value=''])")["value"]


# Families


@sends("localoffer:my-list-add", "localoffer:my-list-remove", "localoffer:my-list-forget")
def test_my_list(browser, send, club):
    for label in ("Remove", "Clear my list"):
        browser.open(club.get_absolute_url())
        send("to My list")
        browser.open(reverse("localoffer:my-list"))
        assert club.name in browser.page.main.text

        send(label)
        browser.open(reverse("localoffer:my-list"))
        assert club.name not in browser.page.main.text


@sends("localoffer:could-not-find")
def test_could_not_find(browser, send, new_council):
    browser.open(f"{reverse('localoffer:search')}?q=swimming")

    send("I could not find what I needed")

    assert "Thank you" in browser.page.main.text


@sends("localoffer:send-comment", "localoffer:withdraw-comment")
def test_a_comment_on_the_local_offer(browser, send):
    browser.open(reverse("localoffer:new-comment"))

    send("Send your comment", {"theme": get_first_choice(browser, "theme"), "words": COMMENT_TEXT})
    assert COMMENT_TEXT in browser.page.main.text

    send("Withdraw comment")
    assert COMMENT_TEXT not in browser.page.main.text


@sends("governance:consultation-comment", "governance:consultation-own-comment", "governance:consultation-agreement")
def test_a_consultation(browser, send):
    cast = approval_rounds.boards()
    edition = approval_rounds.draft(cast, "Every child is heard.")
    consultation = consultations.create_consultation(
        edition=edition, **consultation_details(), asks_agreement=True, by=cast.lead
    )

    browser.open(reverse("governance:consultation-comment", args=[consultation.pk]))
    send("Send your comment", {"text": COMMENT_TEXT})
    assert COMMENT_TEXT in browser.page.main.text
    send("Withdraw comment")
    assert COMMENT_TEXT not in browser.page.main.text

    browser.open(reverse("governance:consultation-agreement", args=[consultation.pk]))
    send("Send your answers", {radio["name"]: radio["value"] for radio in browser.page.select("main [type=radio]")})
    assert consultation.responses.count() == 1


@sends("wagtailcore_authenticate_with_password")
def test_a_page_with_a_password(browser, send):
    page = StandardPage.objects.get(slug="privacy")
    PageViewRestriction.objects.create(page=page, restriction_type="password", password=PASSWORD)
    browser.open(page.url)

    send("Continue", {"password": PASSWORD})

    assert page.title in browser.page.h1.text


@sends("wagtaildocs_authenticate_with_password")
def test_a_document_with_a_password(browser, send, home):
    collection = Collection.get_first_root_node().add_child(name="Panel")
    CollectionViewRestriction.objects.create(collection=collection, restriction_type="password", password=PASSWORD)
    file = ContentFile(b"Only for the panel", name="notes.txt")
    document = get_document_model().objects.create(title="Notes", file=file, collection=collection)
    home.add_child(instance=StandardPage(title="Panel", body=[("attachment", document)]))
    browser.open(document.url)

    send("Continue", {"password": PASSWORD})

    assert browser.page.text == "Only for the panel"


# Providers


@sends("localoffer:claim-listing", "localoffer:propose-listing")
def test_claiming_and_proposing_a_listing(browser, send, club):
    browser.open(reverse("localoffer:claim-listing", args=[club.slug]))
    sender = {"email": "pat@quill.example", "role": get_first_choice(browser, "role")}
    send("Send", sender)
    assert browser.url.startswith(reverse("localoffer:claim-sent"))

    browser.open(reverse("localoffer:propose-listing"))
    send("Continue", sender | {"name": "Chess club", "kind": "activity", "description": "Chess for beginners."})
    send("Continue")
    send("Continue", {"listing-email": "chess@quill.example"})
    send("Send for approval", {"listing-terms": "on"})
    assert browser.url.startswith(reverse("localoffer:claim-sent"))


@sends(
    "localoffer:provider-sign-in",
    "localoffer:provider-link",
    "localoffer:provider-terms",
    "localoffer:provider-confirm",
    "localoffer:provider-availability",
    "localoffer:provider-change-page",
    "localoffer:provider-discard",
    "localoffer:provider-check",
    "localoffer:provider-withdraw",
    "localoffer:provider-calendar",
    "localoffer:provider-calendar-remove",
    "localoffer:provider-dates",
    "localoffer:provider-sign-out",
)
def test_managing_a_listing(browser, send, club, monkeypatch):
    def open_page(name, *more):
        browser.open(reverse(f"localoffer:provider-{name}", args=[club.slug, *more]))

    provider = Provider.objects.create(email="pat@quill.example", joined_on=TODAY)
    ProviderAccess.objects.create(provider=provider, organization=club.organization, role="Manager", given_on=TODAY)
    browser.open(reverse("localoffer:providers"))
    send("Send me a link", {"email": provider.email})
    browser.open(find_in_last_email(r"/local-offer/providers/sign-in/\S+"))
    send("Sign in")
    send("Continue", {"accept": "yes"})

    open_page("confirm")
    send("Still correct")
    assert browser.url.endswith("done=right")

    open_page("change-page", "about")
    send("Save", {"description": "Swimming for beginners."})
    send("Discard changes")
    assert not club.patches.exists()

    open_page("change-page", "about")
    send("Save", {"name": "Weekend swimming"})
    open_page("check")
    send("Send")
    send("Withdraw pending changes")
    assert browser.url.endswith("done=taken-back")

    for code, _ in editable_fields.PAGES:
        open_page("change-page", code)
        if browser.page.select("main button#send"):
            send("Save")

    open_page("availability")
    send("We are full")
    assert browser.url.endswith("done=full")

    entry = {"day": TODAY.isoformat(), "opens": "10:00", "closes": "11:00", "is_cancelled": False}
    monkeypatch.setattr("localoffer.calendars.actions.read_dates", lambda *arguments: [entry])
    open_page("calendar")
    send("Send for approval", {"address": "webcal://calendar.example.org/swim.ics"})
    send("Remove this calendar")
    assert "Add a calendar" in browser.page.main.text

    open_page("dates")
    send("We are temporarily closed")
    assert browser.url.endswith("done=closed")

    browser.open(reverse("localoffer:providers"))
    send("Sign out")
    assert "Send me a link" in browser.page.main.text


@sends("localoffer:send-answer")
def test_confirming_a_listing_from_an_email(browser, send, club, django_capture_on_commit_callbacks):
    party = review_requests.Recipient(club.organization, [club])
    with django_capture_on_commit_callbacks(execute=True):
        review_requests.send(review_requests.open_request(party=party, today=TODAY), today=TODAY)
    browser.open(find_in_last_email(r"/local-offer/confirm-listings/\S+"))

    send("Still correct", {"role": get_first_choice(browser, "role")})

    club.refresh_from_db()
    assert club.checked_on == TODAY


# Officers and partners


@sends("localoffer:check-guide")
def test_checking_a_guide_from_an_email(browser, send, django_capture_on_commit_callbacks):
    guide = GuideIndexPage.objects.get().add_child(instance=GuidePage(title="Buses", summary="Buses.", body="Text."))
    owner = GuideOwner(name="Asha Quill", email="asha@example.org", post="Head of Transport")
    guide_actions.save_owner(owner=owner, guides=[guide])
    with django_capture_on_commit_callbacks(execute=True):
        guide_actions.ask_owners(owners=[owner])
    browser.open(find_in_last_email(r"/local-offer/confirm-listings/\S+"))
    browser.open(browser.page.select_one(".govuk-task-list a")["href"])

    send("Send my answer", {"answer": "correct"})

    assert guide.checks.get().is_correct


@sends("weekly-email")
def test_turning_the_weekly_email_off_and_on(browser, send):
    preference = WeeklyEmailPreference.objects.create(person=making.person("Nia Nurse"))
    browser.open(preference.get_private_url())

    send("Turn off weekly email")
    assert not WeeklyEmailPreference.objects.get().is_on

    send("Turn it back on")
    assert WeeklyEmailPreference.objects.get().is_on


@sends("governance:review")
def test_reviewing_a_circulated_draft(browser, send):
    cast = approval_rounds.boards()
    circulation = circulate(cast, approval_rounds.draft(cast, "Every child is heard."))
    browser.open(circulation.reviewers.first().get_private_url())

    send("Send comment", {browser.page.select_one("main textarea")["name"]: COMMENT_TEXT})

    assert circulation.comments.get().text == COMMENT_TEXT
    assert COMMENT_TEXT in browser.page.main.text


@sends("governance:report-update")
def test_answering_a_reporting_round(browser, send):
    cast = approval_rounds.boards()
    plan = plans.draft_plan(cast)
    year = plan.year
    approval_rounds.adopt(cast, year.edition)
    period = {"starts_on": year.starts_on, "ends_on": year.starts_on + timedelta(days=29)}
    first = rounds.open_round(year=year, name="First", **period, due_on=timezone.localdate(), by=cast.lead)
    browser.open(f"{first.links.get(owner=plan.owner).get_private_url()}action-{plan.action.pk}/")

    send("Send and continue", {"status": "amber", "text": "Two posts are vacant."})

    assert browser.url.endswith(f"sent=action-{plan.action.pk}")


@sends("governance:decision-confirm")
def test_confirming_a_decision_from_an_email(browser, send, django_capture_on_commit_callbacks):
    board = making.board("Link Board", confirming=Terms.Confirming.LINK)
    decision = making.record(board, making.item(board))
    with django_capture_on_commit_callbacks(execute=True):
        confirm.send_link(decision=decision, person=board.chair, by=board.clerk)
    browser.open(find_in_last_email(r"/decisions/confirm/\d+/"))

    send("View decisions", {"code": find_in_last_email(r"^[0-9A-Z]{4}(-[0-9A-Z]{4}){3}$")})
    send("Confirm decision")

    assert Confirmation.objects.filter(decision=decision).exists()


@sends("account_reset_password", "account_reset_password_from_key")
def test_resetting_a_password(browser, send):
    user = User.objects.create_superuser("eve@example.org", password="the forgotten password")
    browser.open(reverse("account_reset_password"))

    send("Send reset link", {"email": user.email})
    assert mail.outbox[-1].message()["Auto-Submitted"] == "auto-generated"
    browser.open(find_in_last_email(r"/account/password/reset/key/\S+"))
    send("Save password", {"password1": PASSWORD, "password2": PASSWORD})

    user.refresh_from_db()
    assert user.check_password(PASSWORD)


@sends("account_login", "mfa_authenticate")
def test_signing_in_with_a_second_factor(browser, send):
    user = User.objects.create_superuser("eve@example.org", password=PASSWORD)
    TOTP.activate(user, generate_totp_secret())
    code = RecoveryCodes.activate(user).get_unused_codes()[0]
    browser.open(reverse("account_login"))

    send("Sign in", {"login": user.email, "password": PASSWORD})
    send("Sign In", {"code": code})

    assert browser.url == reverse("wagtailadmin_home")
