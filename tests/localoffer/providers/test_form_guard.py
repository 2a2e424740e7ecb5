"""Provider forms are saved once, and come back to their sender if the session has ended."""

import pytest
from bs4 import BeautifulSoup

from localoffer.models import PatchRow, Provider, SignInLink
from localoffer.providers import auth
from tests.localoffer.providers.support import form_of, read_form, send, sign_in_as, url_for
from tests.localoffer.support.council import TODAY

DESCRIPTION = "Bring a towel of your own."


@pytest.fixture
def url(swimming):
    return url_for("provider-change-page", swimming.slug, "about")


@pytest.fixture
def form(signed_in, url):
    """A completed form whose session has ended."""
    values = form_of(signed_in, url) | {"description": DESCRIPTION}
    signed_in.logout()
    return values


def test_the_form_comes_back_and_is_saved_after_signing_in(client, provider, url, form):
    returned = BeautifulSoup(send(client, url, **form).content, "html.parser")

    assert DESCRIPTION in returned.main.get_text()
    send(sign_in_as(client, provider), url, **read_form(returned))
    assert PatchRow.objects.get().proposed == DESCRIPTION


def test_another_provider_can_neither_read_nor_save_it(client, url, form):
    other = Provider.objects.create(email="sam@quill.example", joined_on=TODAY, terms_accepted_on=TODAY)

    response = send(sign_in_as(client, other), url, **form)

    assert response.status_code == 403
    assert DESCRIPTION not in response.text


def test_another_site_cannot_prefill_a_form(client, url, form):
    response = client.post(url, form, headers={"Origin": "https://elsewhere.example"})

    assert response.status_code == 403
    assert DESCRIPTION not in response.text


def test_signing_out_does_not_ask_for_a_sign_in(signed_in):
    form = form_of(signed_in, url_for("providers"))
    signed_in.logout()

    assert send(signed_in, url_for("provider-sign-out"), **form).url == url_for("providers")


def test_a_double_click_sends_one_link_which_still_works_only_once(client, provider):
    form = form_of(client, url_for("providers")) | {"email": provider.email}
    for _ in range(2):
        send(client, url_for("provider-sign-in"), **form)

    link = url_for("provider-link", auth.make_token(SignInLink.objects.get()))
    form = form_of(client, link)
    assert [send(client, link, **form).status_code for _ in range(2)] == [302, 410]
