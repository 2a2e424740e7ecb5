"""Redirect the URLs of earlier releases, which are still in emails, bookmarks and open pages."""

from typing import Any

from django.http import HttpRequest, HttpResponse, HttpResponsePermanentRedirect
from django.urls import path
from django.utils.encoding import escape_uri_path
from django.views.decorators.csrf import csrf_exempt

_OLD_ACTION = "admin/governance/acts/<slug:kind>/<int:pk>"
_NEW_ACTION = "admin/governance/actions/{kind}/{pk}"

# Old route: new path. A row also covers the URLs below it, and the first match wins.
# Call a secret parameter "token", so that it is kept out of the logs.
RENAMED_URLS = {
    "local-offer/comments/<slug:token>/take-back/": "local-offer/comments/{token}/withdraw/",
    "local-offer/providers/listings/<slug:slug>/places/": "local-offer/providers/listings/{slug}/availability/",
    "local-offer/providers/listings/<slug:slug>/still-right/": "local-offer/providers/listings/{slug}/confirm/",
    "local-offer/providers/listings/<slug:slug>/take-back/": "local-offer/providers/listings/{slug}/withdraw/",
    "local-offer/services/<slug:slug>/like.json": "local-offer/services/{slug}/similar.json",
    "local-offer/still-right/<str:token>/": "local-offer/confirm-listings/{token}/",
    "admin/annual_reports/<slug:year>/freeze/": "admin/annual_reports/{year}/publish/",
    "admin/annual_reports/<slug:year>/place/": "admin/annual_reports/{year}/create-draft/",
    "admin/changes/<int:pk>/seen/": "admin/changes/{pk}/mark-checked/",
    "admin/consulted_groups/": "admin/consultees/",
    "admin/coverage_rows/write-next/": "admin/coverage/checklist/",
    "admin/coverage_rows/": "admin/coverage/",
    "admin/imports/<int:pk>/ask-again/": "admin/imports/{pk}/include-skipped/",
    "admin/imports/read/": "admin/imports/new/",
    "admin/paper/": "admin/print-requests/",
    "admin/practice_questions/": "admin/test-queries/",
    "admin/reviews/calls/<int:pk>/came-back/": "admin/reviews/calls/{pk}/bounced/",
    "admin/reviews/calls/<int:pk>/mend/": "admin/reviews/calls/{pk}/correct-email/",
    "admin/reviews/calls/<int:pk>/nobody/": "admin/reviews/calls/{pk}/no-answer/",
    "admin/search-words/publishing/": "admin/synonyms/publishing/",
    "admin/short_breaks/place/": "admin/short_breaks/create-draft/",
    "admin/words/": "admin/import-mappings/",
    "admin/governance/disposal/agree/": "admin/governance/disposal/approve/",
    "admin/governance/disposal/put-forward/": "admin/governance/disposal/request/",
    "admin/governance/held-about/": "admin/governance/subject-access/",
    f"{_OLD_ACTION}/agree/": f"{_NEW_ACTION}/approve/",
    f"{_OLD_ACTION}/agree-override/": f"{_NEW_ACTION}/approve-override/",
    f"{_OLD_ACTION}/anew/": f"{_NEW_ACTION}/re-record/",
    f"{_OLD_ACTION}/correct-anew/": f"{_NEW_ACTION}/re-record-correction/",
    f"{_OLD_ACTION}/drop/": f"{_NEW_ACTION}/remove/",
    f"{_OLD_ACTION}/give/": f"{_NEW_ACTION}/correct-person/",
    f"{_OLD_ACTION}/hand-over/": f"{_NEW_ACTION}/reassign/",
    f"{_OLD_ACTION}/keep/": f"{_NEW_ACTION}/extend/",
    f"{_OLD_ACTION}/link/": f"{_NEW_ACTION}/send-link/",
    f"{_OLD_ACTION}/open/": f"{_NEW_ACTION}/make-public/",
    f"{_OLD_ACTION}/put-right/": f"{_NEW_ACTION}/edit/",
    f"{_OLD_ACTION}/relist/": f"{_NEW_ACTION}/move-items/",
    f"{_OLD_ACTION}/relist-anew/": f"{_NEW_ACTION}/move-items-to-new/",
    f"{_OLD_ACTION}/sheet/": f"{_NEW_ACTION}/confirm-from-sheet/",
    f"{_OLD_ACTION}/strike-out/": f"{_NEW_ACTION}/void/",
    f"{_OLD_ACTION}/supply/": f"{_NEW_ACTION}/upload/",
    f"{_OLD_ACTION}/take-again/": f"{_NEW_ACTION}/add-recurring/",
    f"{_OLD_ACTION}/take-off/": f"{_NEW_ACTION}/remove/",
    "admin/governance/acts/edition/<int:pk>/take-back/": "admin/governance/actions/edition/{pk}/return-to-draft/",
    "admin/governance/acts/interest/<int:pk>/take-back/": "admin/governance/actions/interest/{pk}/void/",
    "admin/governance/acts/item/<int:pk>/close/": "admin/governance/actions/item/{pk}/make-exempt/",
    "admin/governance/acts/": "admin/governance/actions/",
}


@csrf_exempt  # the view at the new URL makes the check
def redirect_to_new_url(request: HttpRequest, new: str, rest: str = "", **parameters: Any) -> HttpResponse:
    """Respond with a 308, so that a browser repeats a POST with its data."""
    url = escape_uri_path(f"/{new.format(**parameters)}{rest}")
    query = request.META.get("QUERY_STRING")
    return HttpResponsePermanentRedirect(f"{url}?{query}" if query else url, preserve_request=True)


urlpatterns = [
    path(f"{old}{rest}", redirect_to_new_url, {"new": new})
    for old, new in RENAMED_URLS.items()
    for rest in ("", "<path:rest>")
]
