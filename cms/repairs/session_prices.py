"""Store each price once. Up to release 8, a session's words could hold an amount, and were shown in place of its own."""

from decimal import Decimal
from typing import Any

from django.db.models import QuerySet

from cms.repairs.once import run_once
from localoffer.lib.formatting import format_price
from localoffer.lib.values.prices import is_whole_price, parse_price, separate_amount, split_price, states_price
from localoffer.listings.change_log import record_changes
from localoffer.listings.edits.undo_log import Removed, parse_values, serialize_values
from localoffer.models import CostOption, Flag, Outcome, PatchRow, PlanRow, RowState, Schedule, Service
from localoffer.reviews.actions.flag import flag
from localoffer.schedules.details import SessionDetails, get_details, list_costs, only_repeats_costs
from localoffer.schedules.session_notes import read_details

_FIELDS = ("price", "price_description")
_NO_PRICE = {"price": None, "price_description": ""}


@run_once("session prices")
def store_prices_once() -> None:
    # These read the sessions as they were.
    _flag_disagreements()
    _convert_undo_logs()
    _convert_requests()

    record_changes({_get_listing(session).pk for session in Schedule.objects.exclude(price_description="")})
    _convert_rows(Schedule.objects.all())
    _convert_rows(Schedule.history.all())
    _delete_repeated_prices()


def _convert(values: dict[str, Any]) -> dict[str, Any]:
    """Return the price fields that read as these did. Where they disagree, families saw the words."""
    amount = None if values["price"] is None else Decimal(values["price"])
    words = values["price_description"]
    first_word, _, rest = " ".join(words.split()).partition(" ")
    if amount and parse_price(first_word) == amount:
        words = rest
    elif states_price(words):
        amount = None
    elif amount == 0 and words:
        words = f"Free. {words}"
    return dict(zip(_FIELDS, separate_amount(amount, words), strict=True))


def _convert_rows(rows: QuerySet[Any]) -> None:
    """Write no history, so that imports do not mistake this for an edit."""
    for values in rows.exclude(price_description="").values("pk", *_FIELDS):
        rows.filter(pk=values["pk"]).update(**_convert(values))


def _flag_disagreements() -> None:
    for session in Schedule.objects.exclude(price=None):
        in_notes = read_details(f"{session.description}\n{session.notes}").cost
        for words in (session.price_description, in_notes):
            if states_price(words) or is_whole_price(words):
                _flag_if_different(session, session.price, words)
    for price in CostOption.objects.exclude(amount=None):
        if is_whole_price(price.amount_description):
            _flag_if_different(price, price.amount, price.amount_description)


def _flag_if_different(row: Schedule | CostOption, amount: Decimal | None, words: str) -> None:
    stated, _ = split_price(words)
    mentioned = {parse_price(word.strip(",.;:!()")) for word in words.split()}
    if amount == stated or (stated is None and amount in mentioned):
        return
    subject = "A session’s price" if isinstance(row, Schedule) else "A price"
    question = f"{subject} was entered as {format_price(amount)}, but its words say “{words}”. Check which is right."
    flag(service=_get_listing(row), reason=Flag.Reason.DOUBTED, words=question)


def _get_listing(row: Schedule | CostOption) -> Service:
    listing = row.service_at_location.service if row.service_at_location else row.service
    assert listing is not None
    return listing


def _select_undoable() -> QuerySet[PlanRow]:
    """Return the rows of past imports in the order in which they would be undone."""
    return PlanRow.objects.exclude(outcome=Outcome.UNDONE).exclude(journal=[]).order_by("-done_at")


def _convert_undo_logs() -> None:
    """An entry holds only the fields that changed, so work back from each session to give it both."""
    prices = {values["id"]: values for values in Schedule.objects.values("id", *_FIELDS)}
    for pk, journal in _select_undoable().values_list("pk", "journal").iterator():
        has_changed = False
        for entry in reversed(journal):
            match entry:
                case ["removed", "schedule", dict(old)] if "price" in old:
                    session_id = old["id"]
                case ["changed", "schedule", session_id, dict(old)] if old.keys() & _FIELDS:
                    pass
                case _:
                    continue
            prices[session_id] = prices.get(session_id, _NO_PRICE) | old
            old.update(serialize_values(_convert(prices[session_id])))
            has_changed = True
        if has_changed:
            PlanRow.objects.filter(pk=pk).update(journal=journal)


def _select_open_requests() -> QuerySet[PatchRow]:
    return PatchRow.objects.filter(state__in=(RowState.DRAFT, RowState.WAITING))


def _convert_requests() -> None:
    for row in _select_open_requests().filter(key__startswith="session-"):
        old = row.based_on
        new = row.proposed
        if not (old and new):
            continue
        row.based_on = old | _convert_to_json(old)
        row.proposed = new | _convert_to_json(new)
        has_same_words = new["price_description"] == old["price_description"]
        if has_same_words and new["price"] not in (None, old["price"]):
            # The provider's new amount replaces the one in the words, and the moderator sees the result.
            row.proposed = new | {"price_description": row.based_on["price_description"]}
        row.save(update_fields=["based_on", "proposed"])


def _convert_to_json(value: dict[str, Any]) -> dict[str, Any]:
    converted = _convert(value)
    amount = converted["price"]
    return converted | {"price": None if amount is None else f"{amount:.2f}"}


def _delete_repeated_prices() -> None:
    """Delete a listing's “£3 or £4” if an import made it from its sessions, which may have been changed since."""
    for price in CostOption.objects.filter(amount=None, service__isnull=False).exclude(stated_as=""):
        if not price.is_unqualified or _select_open_requests().filter(key=f"price-{price.pk}").exists():
            continue
        sessions = list(Schedule.objects.of_services(Service.objects.filter(pk__in=[price.service_id])))
        current = list_costs(sessions)
        if "" in current:
            continue
        original = {_get_first_details(session).cost for session in sessions if not session.is_offer}
        if only_repeats_costs(price.text, current) or only_repeats_costs(price.text, list(original)):
            _restore_on_undo(price)
            _delete_with_last_change(price)


def _delete_with_last_change(price: CostOption) -> None:
    """Record the deletion as part of the price's last change, because a later edit would stop an import's undo."""
    history = CostOption.history.filter(id=price.pk)
    last = history.order_by("history_id").values("history_date", "history_change_reason").last()
    price.delete()
    if last:
        history.filter(history_type="-").update(**last)


def _get_first_details(session: Schedule) -> SessionDetails:
    return get_details(session.history.order_by("history_id").first() or session)


def _restore_on_undo(price: CostOption) -> None:
    """Make the last import that changed the price bring back the one before it."""
    for pk, journal in _select_undoable().filter(service_id=price.service_id).values_list("pk", "journal"):
        for position, entry in enumerate(journal):
            if entry[:3] == ["changed", "costoption", price.pk]:
                current = Removed(price).values
                earlier = CostOption(**parse_values(CostOption, current | entry[3]))
                journal[position] = Removed(earlier).to_json()
                PlanRow.objects.filter(pk=pk).update(journal=journal)
                return
