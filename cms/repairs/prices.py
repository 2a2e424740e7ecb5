"""Move the prices that releases 1 to 5 kept in a listing's `fees` into its list of prices."""

from itertools import takewhile
from typing import Any

from django.db.models import QuerySet
from django.utils import timezone

from cms.repairs.once import run_once
from localoffer.lib.values.prices import is_price, read_price
from localoffer.listings.edits.undo_log import Created, Removed, serialize_values
from localoffer.models import CostOption, Outcome, PatchRow, PlanRow, Service

_HISTORY_FIELDS = ("history_date", "history_user_id", "history_change_reason")


@run_once("stated prices")
def move_stated_prices() -> None:
    texts = _select_unpriced().values_list("pk", "fees")
    prices = [CostOption(service_id=pk, **read_price(text)) for pk, text in texts if is_price(text)]
    CostOption.objects.bulk_create(prices, batch_size=500)
    for price in prices:
        Service.objects.filter(cost_options=price).update(fees="")
        _move_history(price)
        _convert_undo_logs(price)


def _select_unpriced() -> QuerySet[Service]:
    """Return the listings with no list of prices, except those whose provider is waiting to change the text."""
    requested = PatchRow.objects.filter(key="fees", patch__closed_at=None, patch__service__isnull=False)
    services = Service.objects.exclude(fees="").exclude(pk__in=requested.values("patch__service"))
    return services.exclude(cost_options__isnull=False).exclude(places__cost_options__isnull=False)


def _move_history(price: CostOption) -> None:
    """Credit the price to whoever wrote the text, so that imports still tell their own price from a person's."""
    history = Service.history.filter(id=price.service_id)
    entries = history.order_by("-history_id").values("history_id", "fees", *_HISTORY_FIELDS)
    with_text = list(takewhile(lambda entry: entry["fees"] == price.stated_as, entries))
    origin = {"history_date": timezone.now()}
    if with_text:
        first = with_text[-1]
        origin = {name: first[name] for name in _HISTORY_FIELDS}
        history.filter(history_id__gte=first["history_id"]).update(fees="")
    values = {field.attname: getattr(price, field.attname) for field in CostOption._meta.concrete_fields}
    CostOption.history.create(history_type="+", **values, **origin)


def _convert_undo_logs(price: CostOption) -> None:
    """Make each import that changed the text undo its change in the price. They are undone from the newest."""
    rows = PlanRow.objects.filter(service_id=price.service_id).exclude(outcome=Outcome.UNDONE)
    has_price = True
    for pk, journal in rows.order_by("-done_at").values_list("pk", "journal"):
        old = _find_old_values(journal)
        if old is None:
            continue
        had_list = any(entry[:2] == ["removed", "costoption"] for entry in journal)
        had_price = is_price(old["fees"]) and not had_list
        if had_price:
            values = read_price(old["fees"])
            old["fees"] = ""
            if has_price:
                journal.append(["changed", "costoption", price.pk, serialize_values(values)])
            else:
                journal.append(Removed(CostOption(pk=price.pk, service_id=price.service_id, **values)).to_json())
        elif has_price:
            journal.append(Created(price).to_json())
        has_price = had_price
        PlanRow.objects.filter(pk=pk).update(journal=journal)


def _find_old_values(journal: list[Any]) -> dict[str, Any] | None:
    """Return the listing's values from before an import that changed its text about costs."""
    for entry in journal:
        match entry:
            case ["changed", "service", _, dict(old)] if "fees" in old:
                return old
    return None
