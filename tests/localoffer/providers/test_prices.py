"""A provider types an amount beside a price that is in words."""

from bs4 import BeautifulSoup

from localoffer.lib.values.prices import read_price
from localoffer.models import CostOption, Patch
from tests.localoffer.providers.support import answer, review_changes, url_for
from tests.localoffer.support.council import text


def type_seven_pounds(client, service, price):
    form = client.get(url_for("provider-change-page", service.slug, "cost"))
    return answer(form, {f"price-{price.pk}-amount": "7"})


def test_the_moderator_and_families_see_one_amount(signed_in, swimming, moderator):
    words = "£6 (first class free)"
    price = CostOption.objects.create(service=swimming, amount_description=words, stated_as=words)

    type_seven_pounds(signed_in, swimming, price)
    check = signed_in.get(url_for("provider-check", swimming.slug))
    assert "£7.00 (first class free)" in text(BeautifulSoup(check.text, "lxml").main)
    answer(check, {})
    review_changes(Patch.objects.get(), moderator)

    price.refresh_from_db()
    assert price.text == "£7 (first class free)"


def test_the_form_asks_about_words_with_two_amounts(signed_in, swimming):
    price = CostOption.objects.create(service=swimming, **read_price("£3 or £5"))

    assert "These words give another price" in type_seven_pounds(signed_in, swimming, price).text
