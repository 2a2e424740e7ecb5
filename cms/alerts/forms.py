"""The form that adds or edits an alert banner."""

from datetime import datetime
from typing import Any

from django.core.exceptions import ValidationError
from django.db.models import Q, QuerySet
from django.utils import timezone
from wagtail.admin.forms import WagtailAdminModelForm
from wagtail.models import Locale

from cms.alerts.links import is_dead_link
from cms.models.footer import validate_link
from localoffer.models import Term, TopicPage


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
