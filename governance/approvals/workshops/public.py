"""The public record of a workshop."""

from django.shortcuts import get_object_or_404

from governance.core.ledger import visibility
from governance.documents import routes
from governance.ui.public.pages import Content, public_page, render_content


@public_page()
def workshop(pk: int) -> Content:
    public = routes.public_workshops().filter(edition__document__in=visibility.public_documents())
    return render_content("governance/approvals/workshop.html", {"workshop": get_object_or_404(public, pk=pk)})
