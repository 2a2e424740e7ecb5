"""Spam protection for public forms, without a CAPTCHA, cookie or third party.

It uses a signed token that records when the form was opened, a honeypot field, and a count for each
network."""

import secrets
import time
from functools import cached_property
from typing import Any

from django import forms
from django.core import signing
from django.core.cache import caches
from django.utils.crypto import salted_hmac

from localoffer.lib.screening.messages import Screening, screen_message
from signpost import throttling
from signpost.errors import ErrorDetail
from signpost.forms.text_limits import TextLimitsMixin

SALT = "localoffer.comment-form"
MIN_AGE_SECONDS = 3  # no person fills in a form faster
MAX_AGE_SECONDS = 24 * 60 * 60
MAX_PER_HOUR = 20  # generous, because a library or school shares one network
HOUR = 60 * 60

TOO_FAST = "Please wait a few seconds, then send it again."
TOO_OLD = "This page has timed out. Your answers are still here. Please send them again."
TOO_MANY = "We have received too many messages from your network in the last hour. Please try again later, or call us."


def create_form_token(before: str = "") -> str:
    """Return a signed token for a form opened now.

    When redisplaying a form, pass its token as `before` so that the user does not have to wait again.
    """
    try:
        opened = signing.loads(before, salt=SALT)["at"]
    except signing.BadSignature:
        opened = int(time.time())
    return signing.dumps({"nonce": secrets.token_urlsafe(16), "at": opened}, salt=SALT)


def validate_submission(seal: str, *, network: str) -> list[ErrorDetail]:
    """Return the errors in a submission's token and rate limit. All can be resolved by resubmitting."""
    try:
        opened = signing.loads(seal, salt=SALT, max_age=MAX_AGE_SECONDS)
    except signing.BadSignature:
        return [ErrorDetail(TOO_OLD, code="form_expired")]
    if time.time() - opened["at"] < MIN_AGE_SECONDS:
        return [ErrorDetail(TOO_FAST, code="too_fast")]
    count = caches["shared"].get(_key(network), 0)
    return [] if count < MAX_PER_HOUR else [ErrorDetail(TOO_MANY, code="rate_limited")]


def record_submission(network: str) -> None:
    """Count a submission towards the network's hourly limit."""
    throttling.increment(_key(network), seconds=HOUR)


def idempotency_key(seal: str, text: str) -> str:
    """Return an opaque key for this text and form token, so that a double submission creates one comment."""
    return "c" + salted_hmac(SALT, f"{seal}\n{text}", algorithm="sha256").hexdigest()[:48]


def _key(network: str) -> str:
    return throttling.cache_key("localoffer.comments", network)


class SpamProtectedForm(TextLimitsMixin, forms.Form):
    """A form with a signed token (`seal`), a honeypot (`website`) and a rate limit. `letters` names its free-text
    fields.
    """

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

    @cached_property
    def screening(self) -> Screening:
        """The result of screening the free text. Also available when the form is invalid."""
        return screen_message(self.free_text)

    def clean_website(self) -> str:
        if self.cleaned_data["website"]:
            raise forms.ValidationError("Leave the last box empty", code="honeypot")
        return ""

    def clean(self) -> dict[str, Any]:
        cleaned = super().clean() or self.cleaned_data
        for error in validate_submission(cleaned.get("seal", ""), network=self.network):
            self.add_error(None, forms.ValidationError(error, code=error.code))
        return cleaned
