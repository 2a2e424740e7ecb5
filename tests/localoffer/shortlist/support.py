"""Use the buttons of My list and read its cards."""

from django.test import Client

from localoffer.models import Service
from tests.localoffer.support.council import SEARCH, text

MY_LIST = "/local-offer/my-list/"
SAME_ORIGIN = {"HTTP_ORIGIN": "http://testserver"}


def get_listing_id(name: str) -> str:
    return str(Service.objects.get(name=name).pk)


def press_button(client: Client, action: str, ids: str = "", back: str = SEARCH, **data: str):
    """Submit a My list button from the page `back`."""
    return client.post(
        f"{MY_LIST}{action}/", {"ids": ids} | data, HTTP_REFERER=f"http://testserver{back}", **SAME_ORIGIN
    )


def card_titles(soup) -> list[str]:
    return [text(each) for each in soup.select(".card__title")]
