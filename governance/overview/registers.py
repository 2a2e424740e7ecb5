"""The page that lists the everyday registers."""

from django.http import HttpRequest, HttpResponse

from governance.ui import site
from governance.ui.base import read_only_view, render_admin
from governance.ui.registers import RegisterViewSet


@read_only_view
def registers(request: HttpRequest) -> HttpResponse:
    """List the registers by section, with the number of entries in each."""
    sections: dict[str, list[tuple[RegisterViewSet, str, int]]] = {}
    for register in site.get_registers():
        if register.section and register.is_in_use():
            count = register.get_queryset(request).count()
            sections.setdefault(register.section, []).append((register, register.get_url("index"), count))
    return render_admin(request, "governance/admin/overview/registers.html", "Registers", sections=sections)
