from wagtail.images.apps import WagtailImagesAppConfig


class ImagesConfig(WagtailImagesAppConfig):
    """Install `wagtail.images` with this site's image field."""

    def ready(self) -> None:
        from cms.media import forms

        super().ready()
        forms.register_image_field()  # after Wagtail's own registration, which it replaces
