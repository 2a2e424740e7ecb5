"""The public co-production record of a draft or edition."""

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.http import require_safe

from governance.coproduction import selectors
from governance.ledger import visibility
from governance.models import Document, Edition
from governance.public.presenters import coproduction as presenters
from governance.public.slugs import standing_at


@require_safe
def record(request: HttpRequest, document: str, edition: str) -> HttpResponse:
    parent = standing_at(document, Document.objects.all())
    found: Edition = standing_at(edition, selectors.editions_with_public_record().filter(document=parent))
    context = {
        "record": selectors.get_record(found),
        "responses": presenters.get_responses(found),
        "document_is_public": visibility.public_documents().filter(pk=parent.pk).exists(),
    }
    return render(request, "governance/coproduction/record.html", context)
