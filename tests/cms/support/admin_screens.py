"""List the admin's screens from its URL patterns, each with URLs that may open it in the demo."""

from collections.abc import Iterator
from dataclasses import dataclass
from itertools import islice, product

from django import forms
from django.urls import NoReverseMatch, get_resolver, reverse
from wagtail.admin.views.generic import EditView
from wagtail.contrib.settings.registry import registry as settings_registry

from governance.models import Measure, Milestone, Person, PlanAction, Priority
from governance.ui.base_forms import BaseActionForm
from governance.ui.buttons.registry import ACTIONS, MODELS
from localoffer.models import Location, Service
from signpost import settable_clock
from signpost.dates import AcademicYear
from signpost.screens.action_view import ActionView
from tests.cms.support.admin_urls import list_patterns

MAX_RECORDS = 20
# The demo's officers, who between them can use governance's forms.
OFFICERS = [f"{name}@example.org" for name in ("clerk", "lead", "monitoring", "scrutiny")]
_ITEM_MODELS = {"priority": Priority, "action": PlanAction, "milestone": Milestone, "measure": Measure}
_ITEM_TYPES = {"item_type": tuple(_ITEM_MODELS)}
# Values for the URL arguments that choose between screens.
WORDS = {
    "annual_reports:year": {"year": (AcademicYear.containing(settable_clock.today()).slug,)},
    "governance_admin:end": {"kind": ("terms", "appointment", "membership")},
    "plan_admin:edit-item": _ITEM_TYPES,
    "plan_admin:correct-item": _ITEM_TYPES,
}


@dataclass(frozen=True)
class Screen:
    name: str
    urls: list[str]


def list_screens() -> Iterator[Screen]:
    """Yield each screen that may accept a form. One with no URLs has an argument that cannot be guessed."""
    for name, pattern, arguments in list_patterns(get_resolver(), "", ()):
        view_class = getattr(pattern.callback, "view_class", None)
        if not _may_edit(pattern.callback, view_class):
            continue
        if name == "governance_admin:act":
            yield from _list_record_actions(name)
        elif name == "wagtailsettings:edit":
            yield from _list_settings(name)
        elif _is_in_admin(name):
            model = getattr(pattern.callback, "view_initkwargs", {}).get("model") or getattr(view_class, "model", None)
            yield from _list_variants(name, pattern, arguments, model)


def _may_edit(view, view_class):
    """Of Wagtail's own views, only its generic edit view changes a record's fields. Pages have their own check."""
    if (view_class or view).__module__.startswith(("wagtail.", "django.", "rest_framework.")):
        return view_class is not None and issubclass(view_class, EditView)
    if view_class and issubclass(view_class, ActionView):
        return not _is_confirmation(view_class)
    return view_class is None or hasattr(view_class, "post")


def _is_confirmation(view_class):
    is_plain = view_class.form_class in (forms.Form, BaseActionForm)
    return is_plain and view_class.get_form_class is ActionView.get_form_class


def _is_in_admin(name):
    resolver = get_resolver()
    *namespaces, last = name.split(":")
    route = ""
    for namespace in namespaces:
        prefix, resolver = resolver.namespace_dict[namespace]
        route += prefix
    return (route + resolver.reverse_dict[last][1]).startswith("admin/")


def _list_record_actions(name):
    officers = list(Person.objects.filter(user__email__in=OFFICERS))
    for kind, views in ACTIONS.items():
        records = list(MODELS[kind]._base_manager.order_by("-pk")[:MAX_RECORDS])
        for action, view_class in views.items():
            if _is_confirmation(view_class):
                continue
            allowed = (record for record in records if _is_allowed(view_class, record, officers))
            # A blocked page still tells whether its form has stored values.
            chosen = list(islice(allowed, 4)) or records[:1]
            yield Screen(f"{name} {kind} {action}", [reverse(name, args=[kind, row.pk, action]) for row in chosen])


def _is_allowed(view_class, record, officers):
    return any(not view_class(object=record, by=officer).blocking_errors for officer in officers)


def _list_settings(name):
    for model in settings_registry:
        opts = model._meta
        yield Screen(f"{name} {opts.model_name}", [reverse(name, args=[opts.app_label, opts.model_name])])


def _list_variants(name, pattern, arguments, model):
    words = WORDS.get(name, {})
    keys = [argument for argument in arguments if argument not in words]
    for chosen in product(*words.values()):
        urls = []
        own_model = _ITEM_MODELS[chosen[0]] if words is _ITEM_TYPES else model
        for key in _guess_keys(pattern, own_model) if keys else [None]:
            try:
                urls.append(reverse(name, kwargs=dict(zip(words, chosen, strict=True)) | dict.fromkeys(keys, key)))
            except NoReverseMatch:
                continue
        yield Screen(" ".join([name, *chosen]), urls)


def _guess_keys(pattern, model):
    if isinstance(model, type):
        return _list_keys(model)
    if "uuid" in str(pattern.pattern):
        return _list_keys(Location) + _list_keys(Service)
    return range(MAX_RECORDS, 0, -1)


def _list_keys(model):
    """Start with the newest, the oldest and those between, which are likely to be at different stages."""
    keys = list(model._base_manager.order_by("-pk").values_list("pk", flat=True))
    spread = keys[:: len(keys) // 4 + 1]
    return list(dict.fromkeys([*spread, *keys[-1:], *keys]))[:MAX_RECORDS]
