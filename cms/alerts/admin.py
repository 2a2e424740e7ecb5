"""List, add, edit and end alert banners."""

from django import forms
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import URLPattern, path
from django.utils import timezone
from django.views.decorators.http import require_POST
from wagtail.admin import messages
from wagtail.admin.auth import permission_required
from wagtail.admin.panels import FieldPanel, FieldRowPanel, MultiFieldPanel, ObjectList
from wagtail.admin.ui.tables import Column
from wagtail.log_actions import log

from cms.alerts.forms import AlertBannerForm
from cms.models import AlertBanner
from signpost.dates import format_date_time
from signpost.screens.viewsets import StaffModelViewSet


@require_POST
@permission_required("cms.change_alertbanner")
def _end_now(request: HttpRequest, pk: int) -> HttpResponse:
    banner = get_object_or_404(AlertBanner, pk=pk)
    if banner.is_showing:
        banner.ends_at = timezone.now()
        banner.save()
        log(banner, "wagtail.edit", content_changed=True)
        messages.success(request, "The banner has ended. To show it again, give it a later end.")
    return redirect("alert_banners:index")


def _format_start(banner: AlertBanner) -> str:
    return format_date_time(banner.starts_at) if banner.starts_at else "When saved"


class _StatusColumn(Column):
    cell_template_name = "wagtailadmin/alerts/status_cell.html"


class AlertBannerViewSet(StaffModelViewSet):
    model = AlertBanner
    icon = "warning"
    menu_label = "Alert banners"
    menu_hook = "register_local_offer_menu_item"
    copy_view_enabled = False
    list_display = [
        "message",
        Column("shown_on"),
        Column("start", accessor=_format_start),
        Column("end", accessor=lambda banner: format_date_time(banner.ends_at)),
        _StatusColumn("status"),
    ]
    edit_handler = ObjectList(
        [
            FieldPanel("message"),
            FieldRowPanel(["link_url", "link_text"]),
            FieldRowPanel(["starts_at", "ends_at"]),
            MultiFieldPanel(
                [
                    FieldPanel("is_site_wide"),
                    FieldPanel("topics", widget=forms.CheckboxSelectMultiple),
                    FieldPanel("topic_pages", widget=forms.CheckboxSelectMultiple),
                ],
                "Where to show it",
            ),
        ],
        base_form_class=AlertBannerForm,
    )

    def get_urlpatterns(self) -> list[URLPattern]:
        return [*super().get_urlpatterns(), path("end/<int:pk>/", _end_now, name="end")]
