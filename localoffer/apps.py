from django.apps import AppConfig


class LocalOfferConfig(AppConfig):
    name = "localoffer"
    verbose_name = "Local Offer"

    def ready(self) -> None:
        from localoffer import signal_handlers
        from localoffer.search import documents

        documents.register()
        signal_handlers.connect()
