"""Build every admin URL from the URLconf, with arguments that refer to existing objects."""

from collections.abc import Iterator
from itertools import product
from typing import Any

from django.urls import NoReverseMatch, URLPattern, URLResolver, get_resolver, reverse
from wagtail.models import Page, TaskState, WorkflowState

from governance.models import Body

# Values for the URL arguments that are not a model's primary key.
FIXED_ARGUMENTS = {
    "content_type_app_name": "cms",
    "content_type_model_name": "strategypage",
    "app_label": "wagtailcore",
    "app_name": "cms",
    "model_name": "page",
    "filter_spec": "max-100x100",
    "extension": "docx",
    "form": "docx",
    "uidb64": "x",
    "token": "x",
    "object_id": "1",
    "kind": "terms",
    "url_name": "service:index",
    "revision_id_a": "earliest",
    "revision_id_b": "latest",
}


ACTION_ARGUMENTS = {
    "action": ("publish", "unpublish", "move", "delete"),
    "action_name": (
        *("approve", "reject", "publish", "unpublish", "copy", "move", "delete"),
        *("create_alias", "convert_alias", "revert_to_page_revision"),
    ),
}


def get_admin_urls(page: Page) -> dict[str, str]:
    """Return every admin URL, keyed by "<name> <URL>". URLs that take a page use `page`."""
    urls = {}
    for name, pattern, arguments in list_patterns(get_resolver(), "", ()):
        choices = [ACTION_ARGUMENTS.get(argument) or (_value(argument, pattern, page),) for argument in arguments]
        for values in product(*choices):
            try:
                url = reverse(name, kwargs=dict(zip(arguments, values, strict=True)))
            except NoReverseMatch:
                continue
            if url.startswith("/admin/"):
                query_string = f"?id={page.pk}" if name == "wagtail_bulk_action" else ""
                urls[f"{name} {url}"] = url + query_string
    return urls


def list_patterns(
    resolver: URLResolver, prefix: str, arguments: tuple[str, ...]
) -> Iterator[tuple[str, URLPattern, tuple[str, ...]]]:
    for pattern in resolver.url_patterns:
        own = (*arguments, *(getattr(pattern.pattern, "converters", None) or pattern.pattern.regex.groupindex))
        if isinstance(pattern, URLResolver):
            yield from list_patterns(pattern, f"{prefix}{pattern.namespace}:" if pattern.namespace else prefix, own)
        elif pattern.name:
            yield f"{prefix}{pattern.name}", pattern, own


def _value(argument: str, pattern: URLPattern, page: Page) -> Any:
    if argument in FIXED_ARGUMENTS:
        return FIXED_ARGUMENTS[argument]
    if argument in ("page_id", "parent_page_id", "page_to_move_id", "page_pk"):
        return page.pk
    if argument == "destination_id":
        return page.get_parent().pk
    if argument == "revision_id":
        return page.latest_revision_id
    if argument in ("task_state_id", "workflow_state_id"):
        model: Any = TaskState if argument == "task_state_id" else WorkflowState
    else:
        view = pattern.callback
        options = getattr(view, "view_initkwargs", {})
        view_class = getattr(view, "view_class", None) or getattr(view, "cls", None)  # an API view has `cls`
        model = options.get("model") or getattr(view_class, "model", None) or Body
        if not isinstance(model, type):
            model = Body
    if issubclass(model, Page):
        return page.pk
    row = model._default_manager.first()
    return row.pk if row else 1
