"""Publish a price that was given as text in the API's `fees`, where it came from."""

from localoffer.models import CostOption, Service, ServiceAtLocation


def get_fees(service: Service) -> str:
    price = _find_stated_price(service)
    if price is None:
        return service.fees
    return "\n".join(filter(None, (price.text, service.fees)))


def get_cost_options(of: Service | ServiceAtLocation) -> list[CostOption]:
    """Return the prices that `get_fees()` does not give."""
    return [] if _find_stated_price(of) else list(of.cost_options.all())


def _find_stated_price(of: Service | ServiceAtLocation) -> CostOption | None:
    match list(of.cost_options.all()):
        case [price] if price.stated_as and price.is_unqualified:
            return price
    return None
