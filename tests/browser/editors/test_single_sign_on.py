"""Single sign-on in a real browser, which enforces the Content Security Policy."""

from playwright.sync_api import expect

from tests.cms.support.sign_in import make_code, run_provider, set_claims, use_provider


def test_single_sign_on_then_second_factor_set_up(live_demonstration, desktop, settings):
    settings.IS_HTTPS = True
    page = desktop

    def serve_without_stylesheet(route):
        """The provider's own page links to a stylesheet on the internet."""
        if route.request.method != "GET":
            return route.continue_()
        form = '<form method="post"><input name="sub" aria-label="Subject"><button>Authorize</button></form>'
        return route.fulfill(content_type="text/html", body=form)

    def sign_in(subject):
        page.goto(f"{live_demonstration}/admin/")
        page.get_by_role("button", name="Sign in with Microsoft").click()
        page.get_by_label("Subject").fill(subject)
        page.get_by_role("button", name="Authorize").click()

    with run_provider() as issuer:
        use_provider(settings, issuer)
        set_claims(issuer, "editor", tid="council", preferred_username="editor@example.org")
        page.route(f"{issuer}/oauth2/authorize*", serve_without_stylesheet)

        sign_in("stranger@example.org")
        expect(page.get_by_text("You do not have an active account")).to_be_visible()
        sign_in("editor")
        secret = page.get_by_label("Authenticator secret").input_value()

    page.get_by_label("Authenticator code").fill(make_code(secret))
    page.get_by_role("button", name="Activate").click()
    page.get_by_role("link", name="Go to the dashboard").click()
    expect(page).to_have_url(f"{live_demonstration}/admin/")
