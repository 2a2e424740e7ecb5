"""Add offered priorities to a plan, or to a strategy's draft, that has none."""

from dataclasses import asdict
from typing import Any

from governance.core.ledger import chain
from governance.exceptions import ActionError, raise_if_errors
from governance.models import Document, Edition, Person, PlanYear
from governance.plan import selectors as plans
from governance.plan.actions.content import add_priority
from governance.plan.actions.strategy import match_by_title
from governance.plan.permissions import validate_plan_editor
from governance.plan.priority_offers.selectors import Offer, list_draft_offers, list_draft_priorities, list_offers
from governance.states import EditionState
from signpost.errors import ErrorDetail

_HAS_PRIORITIES = ErrorDetail("This already has priorities, so no more were added.", code="has_priorities")


def add_to_plan(*, year: PlanYear, key: str, by: Person) -> None:
    """Add the priorities of the offer with this key. Those of a strategy are matched to it."""
    with chain.write_transaction():
        year = PlanYear.objects.get(pk=year.pk)
        raise_if_errors(validate_plan(year=year, by=by))
        offer = _get_offer(list_offers(year.edition), key)
        for priority in offer.priorities:
            add_priority(year=year, title=priority.title, description=priority.text, by=by)
        if offer.edition.document.kind == Document.Kind.STRATEGY:
            match_by_title(year=year, strategy=offer.edition.document, by=by)


def validate_plan(*, year: PlanYear, by: Person) -> list[str]:
    if errors := validate_plan_editor(edition=year.edition, by=by):
        return errors
    return [_HAS_PRIORITIES] if plans.priorities(year).exists() else []


def add_to_draft(*, edition: Edition, key: str, by: Any) -> None:
    """Save a revision that ends with the priorities of the offer with this key. `by` is a user."""
    with chain.write_transaction():
        edition = Edition.objects.select_for_update().get(pk=edition.pk)
        raise_if_errors(validate_draft(edition=edition, user=by))
        offer = _get_offer(list_draft_offers(edition, by), key)
        assert edition.page is not None  # validated
        draft = edition.page.specific.get_latest_revision_as_object()
        draft.body.append(("heading", "Our priorities"))
        draft.body.append(("priorities", [asdict(priority) for priority in offer.priorities]))
        draft.save_revision(user=by, log_action=True, clean=False)


def validate_draft(*, edition: Edition, user: Any) -> list[str]:
    if edition.document.kind != Document.Kind.STRATEGY or edition.state != EditionState.DRAFTING:
        return [ErrorDetail("Priorities can only be added to a draft strategy.", code="edition_not_draft")]
    if edition.page is None or not edition.page.specific.permissions_for_user(user).can_edit():
        return [ErrorDetail("You cannot edit this draft.", code="not_editor")]
    return [_HAS_PRIORITIES] if list_draft_priorities(edition) else []


def _get_offer(offers: list[Offer], key: str) -> Offer:
    for offer in offers:
        if offer.key == key:
            return offer
    message = "Those priorities have changed since you opened this page, so they were not added. Check them again."
    raise ActionError([ErrorDetail(message, code="offer_changed")])
