"""The public list of scrutiny's questions and recommendations."""

from itertools import groupby

from django.core.paginator import Paginator
from django.http import FileResponse, Http404, HttpRequest
from django.views.decorators.http import require_safe

from governance.core.files.responses import serve_file
from governance.scrutiny import selectors
from governance.ui.public.pages import Content, public_page, render_content

PAGE_SIZE = 20


@public_page("page")
def index(**query: str) -> Content:
    page = Paginator(selectors.list_actions(public=True), PAGE_SIZE).get_page(query.get("page"))
    by_agenda_item = groupby(selectors.build_items(page, public=True), key=lambda item: item.action.agenda_item)
    context = {
        "page": page,
        "groups": [(agenda_item, list(items)) for agenda_item, items in by_agenda_item],
        "page_url": lambda number: f"?page={number}",
    }
    return render_content("governance/scrutiny/index.html", context)


@require_safe
def attachment(request: HttpRequest, pk: int) -> FileResponse:
    """Serve the file attached to the response to a public recommendation."""
    attached = selectors.get_attachments(selectors.list_actions(public=True).filter(pk=pk))
    if pk not in attached:
        raise Http404
    return serve_file(attached[pk].file)
