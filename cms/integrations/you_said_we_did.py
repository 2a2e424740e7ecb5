"""The public "You said, we did" page, which covers the strategies and the Local Offer."""

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.http import require_safe

from governance.coproduction.public import list_public_records
from localoffer.feedback.selectors import get_comments_page
from localoffer.models import Theme
from signpost import settable_clock


@require_safe
def you_said_we_did(request: HttpRequest) -> HttpResponse:
    page = get_comments_page(
        theme=request.GET.get("theme", ""), page=request.GET.get("page", ""), today=settable_clock.today()
    )
    context = {"records": list_public_records(), "page": page, "themes": Theme.choices}
    return render(request, "cms/you_said_we_did.html", context)
