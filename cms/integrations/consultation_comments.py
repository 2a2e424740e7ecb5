"""Give consultation comments the Local Offer's spam protection, personal data check and safeguarding alerts."""

from typing import Any

from django.http import HttpRequest

from governance.consultations import screening
from localoffer.feedback import safeguarding
from localoffer.lib import antispam, csrf, personal_data
from localoffer.models import SafeguardingAlert
from search.crisis import detection as crisis_detection
from signpost import throttling


def register() -> None:
    screening.register(LocalOfferScreening())


class LocalOfferScreening:
    """Implements `governance.consultations.screening.CommentScreening`."""

    def is_same_origin(self, request: HttpRequest) -> bool:
        return csrf.is_same_origin(request)

    def new_spam_token(self, request: HttpRequest) -> str:
        return antispam.create_form_token(request.POST.get("seal", ""))

    def spam_errors(self, request: HttpRequest) -> dict[str, list[str]]:
        form = antispam.SpamProtectedForm(request.POST, network=_network(request))
        return {name: [str(error) for error in errors] for name, errors in form.errors.items()}

    def record_submission(self, request: HttpRequest, text: str) -> str:
        antispam.record_submission(_network(request))
        return antispam.idempotency_key(request.POST["seal"], f"{request.path}\n{text}")

    def find_personal_data(self, text: str) -> list[str]:
        return personal_data.find_personal_data(text)

    def suggests_danger(self, text: str) -> bool:
        return safeguarding.screen_text(text) is not None

    def urgent_contacts(self, text: str) -> crisis_detection.Urgent | None:
        return crisis_detection.urgent_letter(text)

    def raise_alert(self, *, text: str, source: str) -> None:
        is_phrase_match = crisis_detection.is_named(text)
        safeguarding.raise_alert(text=text, source=source, contact="Anonymous", is_phrase_match=is_phrase_match)

    def acknowledge_alerts(self, *, source: str, user: Any) -> None:
        for alert in SafeguardingAlert.objects.filter(source=source):
            safeguarding.acknowledge_alert(alert=alert, by=user)

    def is_safeguarding_reader(self, user: Any) -> bool:
        return bool(user.has_perm(f"localoffer.{safeguarding.READ_DISCLOSURE}"))


def _network(request: HttpRequest) -> str:
    return throttling.network_of(request.META.get("REMOTE_ADDR", ""))
