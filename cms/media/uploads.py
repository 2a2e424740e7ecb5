"""Check and convert the images that staff upload to the library or as a profile picture."""

from typing import Any

from django import forms
from django.core.files.uploadedfile import UploadedFile
from wagtail.admin.forms.account import AvatarPreferencesForm
from wagtail.admin.views import account
from wagtail.images.fields import WagtailImageField
from wagtail.images.forms import BaseImageForm

from signpost.forms.staff import StaffFormMixin
from signpost.photos.decoding import make_web_copy, open_image, prepare_original

AVATAR_SIDE = 400


class ImageField(WagtailImageField):
    """Wagtail's own field decodes an image before it counts the pixels, and does not catch decoding errors."""

    def to_python(self, data: Any) -> Any:
        if data:
            self.check_image_file_size(data)
            data = prepare_original(data, data.name)
        return super().to_python(data)


class ImageForm(StaffFormMixin, BaseImageForm):
    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        if field := self.fields.get("file"):  # the second step of a multiple upload has none
            self.fields["file"] = ImageField(label=field.label, widget=field.widget)


class AvatarForm(AvatarPreferencesForm):
    avatar = forms.FileField(required=False)

    def clean_avatar(self) -> Any:
        file = self.cleaned_data["avatar"]
        if not isinstance(file, UploadedFile):
            return super().clean_avatar()
        with open_image(file) as image:
            return make_web_copy(image, str(file.name), max_side=AVATAR_SIDE)


class AccountView(account.AccountView):
    def get_panels(self) -> list[Any]:
        panels: list[Any] = super().get_panels()
        for panel in panels:
            if isinstance(panel, account.AvatarSettingsPanel):
                panel.form_class = AvatarForm
                panel.template_name = "wagtailadmin/account/avatar_with_errors.html"
        return panels
