"""Spam protection for public forms, without a CAPTCHA, cookie or third party.

It uses a signed token that records when the form was opened, a honeypot field, and an in-memory count for each
network."""

import secrets
import time
from typing import Any

from django import forms
from django.core import signing
from django.core.cache import cache
from django.utils.crypto import salted_hmac

from search.crisis import detection as crisis_detection
from signpost import throttling

SALT = "localoffer.comment-form"
SECONDS_TO_WRITE = 3  # nobody writes faster
SECONDS_OPEN = 24 * 60 * 60
MOST_AN_HOUR = 20  # a library or a school is one network
HOUR = 60 * 60

TOO_FAST = "Please wait a few seconds, then send it again."
TOO_OLD = "This page was open for a long time. Your words are still here. Please send them again."
TOO_MANY = "Many comments came from your network in the last hour. Please try again later, or call us."


def sealed(before: str = "") -> str:
    """A new seal for a form that is opened now. Where one comes back to be put right, `before` is the seal it had:
    whoever wrote for long enough need not wait again."""
    try:
        opened = signing.loads(before, salt=SALT)["at"]
    except signing.BadSignature:
        opened = int(time.time())
    return signing.dumps({"nonce": secrets.token_urlsafe(16), "at": opened}, salt=SALT)


def refusals(seal: str, *, network: str) -> list[str]:
    """Why what came with `seal` is not taken now; each may be put right by sending it again."""
    try:
        opened = signing.loads(seal, salt=SALT, max_age=SECONDS_OPEN)
    except signing.BadSignature:
        return [TOO_OLD]
    if time.time() - opened["at"] < SECONDS_TO_WRITE:
        return [TOO_FAST]
    return [] if cache.get(_key(network), 0) < MOST_AN_HOUR else [TOO_MANY]


def count(network: str) -> None:
    """One more from `network` in this hour."""
    throttling.increment(_key(network), seconds=HOUR)


def token(seal: str, words: str) -> str:
    """The unguessable name of these words sent with this form: sending them twice makes one comment, not two."""
    return "c" + salted_hmac(SALT, f"{seal}\n{words}", algorithm="sha256").hexdigest()[:48]


def _key(network: str) -> str:
    return throttling.cache_key("localoffer.comments", network)


class SealedForm(forms.Form):
    """Taken only with a seal of ours that is fresh, and from no network that sends too much. The box called `website` is
    out of sight: people leave it empty, machines do not. In the fields called `letters` people write as they like."""

    letters: tuple[str, ...] = ()
    website = forms.CharField(required=False)
    seal = forms.CharField(required=False)

    def __init__(self, *args: Any, network: str = "", **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.network = network

    @property
    def free_text(self) -> str:
        """The text of the free-text fields as it was sent, valid or not."""
        return "\n".join(filter(None, (self.data.get(name, "").strip() for name in self.letters)))

    @property
    def urgent(self) -> crisis_detection.Urgent | None:
        """The urgent contacts, if the free text suggests danger. Also available when the form is invalid."""
        return crisis_detection.urgent_letter(self.free_text)

    def clean_website(self) -> str:
        if self.cleaned_data["website"]:
            raise forms.ValidationError("Leave the last box empty")
        return ""

    def clean(self) -> dict[str, Any]:
        cleaned = super().clean() or self.cleaned_data
        for sentence in refusals(cleaned.get("seal", ""), network=self.network):
            self.add_error(None, sentence)
        return cleaned
