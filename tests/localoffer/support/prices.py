"""Read and change a listing's stored price."""

from localoffer.lib.values.prices import split_price
from localoffer.models import CostOption


def price_of(service):
    return "\n".join(price.text for price in CostOption.objects.filter(service=service))


def edit_price(service, user, text):
    price = CostOption.objects.get(service=service)
    price.amount, price.amount_description = split_price(text)
    price._history_user = user
    price.save()
