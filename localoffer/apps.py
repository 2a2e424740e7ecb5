from django.apps import AppConfig


class LocalOfferConfig(AppConfig):
    name = "localoffer"
    verbose_name = "Local Offer"

    def ready(self) -> None:
        from localoffer import signal_handlers
        from localoffer.guides.admin.forms import GuideForm
        from localoffer.models import GuidePage
        from localoffer.reviews.actions.call import undo_abandoned_email
        from localoffer.search import documents, towns
        from localoffer.ui.date_fields import register_date_field
        from search.areas.towns import register_venues
        from signpost.background.mail import email_abandoned

        register_date_field()
        GuidePage.base_form_class = GuideForm
        documents.register()
        register_venues(towns.load_venues)
        signal_handlers.connect()
        email_abandoned.connect(undo_abandoned_email)
