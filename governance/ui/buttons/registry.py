"""Look up the actions that the features have registered for a record, and open the one that a URL names."""

from collections.abc import Collection
from operator import itemgetter

from django.db.models import Model
from django.http import Http404, HttpRequest, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from wagtail.admin.auth import permission_required

from governance.core.ledger.registry import get_model
from governance.core.permissions import PERMISSION
from governance.models import Person
from governance.models.hiding.kinds import KINDS
from governance.ui.base import AvailableAction
from governance.ui.buttons.base import Actions
from governance.ui.record_urls import get_detail_url, is_discarded

# The models that actions apply to, keyed by URL slug.
MODELS = {kind.slug or name: get_model(name) for name, kind in KINDS.items() if kind.slug or kind.is_redactable}

# Each feature's `hooks.py` adds its views with `site.add_buttons()`.
ACTIONS: Actions = {}
_registered: list[tuple[int, Actions]] = []


def register(actions_by_kind: Actions, *, order: int) -> None:
    _registered.append((order, actions_by_kind))
    _registered.sort(key=itemgetter(0))
    ACTIONS.clear()
    for _order, feature_actions in _registered:
        for kind, actions in feature_actions.items():
            ACTIONS.setdefault(kind, {}).update(actions)


def get_available(
    kind: str, about: Model, by: Person | None, *, names: Collection[str] | None = None, in_place: bool = False
) -> list[AvailableAction]:
    """Return the actions that can be run on `about` now. With `in_place`, each one includes its form."""
    return [action for action in get_all(kind, about, by, names=names, in_place=in_place) if not action.blocking_errors]


def get_all(
    kind: str, about: Model, by: Person | None, *, names: Collection[str] | None = None, in_place: bool = False
) -> list[AvailableAction]:
    """Return every action for `about`, or those in `names` in that order, each with its blocking errors."""
    views = ACTIONS.get(kind, {})
    if names is None:
        names = views
    actions = []
    for name in names:
        view = views[name](object=about, by=by)
        if not view.is_listed() or not applies_to(name, about):
            continue
        url = reverse("governance_admin:act", args=[kind, about.pk, name])
        # Several forms share the page, so their field IDs must be unique.
        form = view.form_class(about=about, auto_id=f"{kind}-{about.pk}-{name}-%s") if in_place else None
        actions.append(AvailableAction(view.page_title, view.blocking_errors, url, form, name=name))
    return actions


def applies_to(name: str, about: Model) -> bool:
    """Return whether the record can have this action. A discarded one can only be redacted, erased or held."""
    return name in {"withhold", "erase", "hold"} or not is_discarded(about)


def get_kind(about: Model) -> str:
    """Return the record's slug in action URLs, or an empty string if it has no actions."""
    return next((kind for kind, model in MODELS.items() if isinstance(about, model)), "")


@permission_required(PERMISSION)
def open_action(request: HttpRequest, kind: str, pk: int, name: str) -> HttpResponseBase:
    view_class = ACTIONS.get(kind, {}).get(name)
    if view_class is None:
        raise Http404
    about = get_object_or_404(MODELS[kind]._base_manager, pk=pk)
    if not applies_to(name, about):
        return redirect(get_detail_url(about))
    return view_class.as_view(model=MODELS[kind], object=about)(request, pk=pk)
