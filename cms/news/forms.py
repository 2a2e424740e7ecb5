"""The form for a news item."""

from typing import Any

from django import forms
from django.db.models import Q
from wagtail.coreutils import find_available_slug
from wagtail.images import get_image_model
from wagtail.permissions import policy_registry

from governance.models import Consultation, Meeting
from governance.models.meetings import MET
from signpost.blocks.choosers import validate_file
from signpost.reserved_urls import ReservedUrlPageForm


class NewsForm(ReservedUrlPageForm):
    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        item = self.instance
        public = Consultation.objects.public().values("pk")
        self._offer("consultation", Consultation.objects.filter(Q(pk__in=public) | Q(pk=item.consultation_id)))
        self._offer("meeting", Meeting.objects.filter(MET | Q(pk=item.meeting_id)).select_related("body"))
        # Clerks and lead officers write news, but cannot edit guides.
        self.fields["guide"].widget.show_edit_link = False
        if not self._may_choose_images():
            del self.fields["image"]
            del self.fields["image_alt"]

    def _offer(self, name: str, choices: Any) -> None:
        if choices.exists():
            field: Any = self.fields[name]
            field.queryset = choices
        else:
            del self.fields[name]

    def _may_choose_images(self) -> bool:
        policy = policy_registry.get_by_type(get_image_model())
        return self.for_user is None or policy.user_has_permission(self.for_user, "choose")

    def clean_slug(self) -> str:
        """Number a repeated title's URL, because the same news comes round every year."""
        slug: str = self.cleaned_data["slug"]
        if slug and self.parent_page and not self.instance.first_published_at:
            slug = find_available_slug(self.parent_page, slug, ignore_page_id=self.instance.pk)
        return slug

    def clean_image(self) -> Any:
        image = self.cleaned_data["image"]
        if image:
            validate_file(image)
        return image

    def clean_image_alt(self) -> str:
        alt: str = self.cleaned_data["image_alt"]
        # Required fields are deferred while a draft is saved.
        is_publishing = self.fields["summary"].required
        if is_publishing and self.cleaned_data.get("image") and not alt:
            raise forms.ValidationError("Describe the picture, or remove it.", code="no_alt_text")
        return alt
