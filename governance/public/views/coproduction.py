"""The public co-production record of a draft or edition."""

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.http import require_safe

from governance.coproduction import selectors
from governance.ledger import visibility
from governance.models import Document, Edition
from governance.public.presenters import coproduction as presenters
from governance.public.slugs import get_by_slug


@require_safe
def record(request: HttpRequest, document: str, edition: str) -> HttpResponse:
    parent = get_by_slug(document, Document.objects.all())
    public_edition: Edition = get_by_slug(edition, selectors.editions_with_public_record().filter(document=parent))
    context = {
        "record": selectors.get_record(public_edition),
        "responses": presenters.get_responses(public_edition),
        "document_is_public": visibility.public_documents().filter(pk=parent.pk).exists(),
    }
    return render(request, "governance/coproduction/record.html", context)
