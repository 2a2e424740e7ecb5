"""The public record of a workshop."""

from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, render
from django.views.decorators.http import require_safe

from governance.core.ledger import visibility
from governance.documents import routes


@require_safe
def workshop(request: HttpRequest, pk: int) -> HttpResponse:
    public = routes.public_workshops().filter(edition__document__in=visibility.public_documents())
    return render(request, "governance/approvals/workshop.html", {"workshop": get_object_or_404(public, pk=pk)})
