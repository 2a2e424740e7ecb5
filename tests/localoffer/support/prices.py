"""Read and change a listing's stored price."""

from io import BytesIO

from localoffer.imports.actions.run import import_services
from localoffer.imports.formats import csv_table
from localoffer.lib.values.prices import split_price
from localoffer.models import CostOption, Service


def import_club(saturday, tuesday):
    """Import a club as two rows, with these costs."""
    table = f"ID,Name,When,Cost\n1,Otters,Saturdays 10-11am,{saturday}\n1,Otters,Tuesdays 5-6pm,{tuesday}\n"
    import_services(csv_table.rows(BytesIO(table.encode()), source="table", columns={}), source="table")
    return Service.objects.with_parts().get(name="Otters")


def price_of(service):
    return "\n".join(price.text for price in CostOption.objects.filter(service=service))


def edit_price(service, user, text):
    price = CostOption.objects.get(service=service)
    price.amount, price.amount_description = split_price(text)
    price._history_user = user
    price.save()
