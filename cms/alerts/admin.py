"""List, add, edit and end alert banners."""

from datetime import datetime
from typing import Any

from django import forms
from django.core.exceptions import ValidationError
from django.db.models import Q, QuerySet
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import URLPattern, path
from django.utils import timezone
from django.views.decorators.http import require_POST
from wagtail.admin import messages
from wagtail.admin.auth import permission_required
from wagtail.admin.forms import WagtailAdminModelForm
from wagtail.admin.panels import FieldPanel, FieldRowPanel, MultiFieldPanel, ObjectList
from wagtail.admin.ui.tables import Column
from wagtail.log_actions import log
from wagtail.models import Locale

from cms.alerts.links import is_dead_link
from cms.models import AlertBanner
from cms.models.footer import validate_link
from localoffer.models import Term, TopicPage
from signpost.dates import format_date_time
from signpost.screens.viewsets import StaffModelViewSet


class AlertBannerForm(WagtailAdminModelForm):
    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        topics = Term.objects.filter(vocabulary__code="topic", parent=None)
        other_pages = TopicPage.objects.exact_type(TopicPage).filter(topic=None, locale=Locale.get_default())
        self._offer("topics", topics)
        self._offer("topic_pages", other_pages)

    def _offer(self, name: str, choices: QuerySet[Any]) -> None:
        """Limit a field to `choices` and whatever is already chosen. Remove it if that leaves nothing."""
        field = self.fields[name]
        chosen = [chosen.pk for chosen in self.initial.get(name, [])]
        field.queryset = field.queryset.filter(Q(pk__in=choices) | Q(pk__in=chosen))
        if not field.queryset.exists():
            del self.fields[name]

    def clean_link_url(self) -> str:
        url: str = self.cleaned_data["link_url"]
        if url and "link_url" in self.changed_data:
            validate_link(url)
            if is_dead_link(url):
                message = "This site has no published page at that address. Check it, or publish the page first."
                raise ValidationError(message, code="dead_link")
        return url

    def clean_ends_at(self) -> datetime:
        ends_at: datetime = self.cleaned_data["ends_at"]
        if self.instance.pk is None and ends_at <= timezone.now():
            raise ValidationError("Enter a date and time in the future.", code="already_ended")
        return ends_at

    def clean(self) -> dict[str, Any]:
        cleaned: dict[str, Any] = super().clean()
        has_topics = bool(cleaned.get("topics") or cleaned.get("topic_pages"))
        if cleaned["is_site_wide"] == has_topics:
            error = ValidationError("Choose either the whole site or some topics.", code="invalid_scope")
            self.add_error("is_site_wide", error)
        return cleaned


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
