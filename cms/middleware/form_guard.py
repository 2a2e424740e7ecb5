"""Save each admin and provider form once, and give it back if its sender is no longer signed in."""

import base64
import json
import logging
import time
from typing import Any

from cryptography.fernet import Fernet
from django.core.cache import caches
from django.db import DatabaseError
from django.http import HttpRequest, HttpResponse, HttpResponseBase, HttpResponseRedirect
from django.shortcuts import render
from django.utils.cache import add_never_cache_headers
from django.utils.crypto import salted_hmac
from django.utils.deprecation import MiddlewareMixin

from cms.middleware import form_tickets
from cms.middleware.storage_errors import render_storage_error
from cms.middleware.unsaved_forms import render_session_ended
from signpost.forms.concurrent_edits import edits_stored_values
from signpost.inputs.csrf import is_same_origin

# A turn ends by itself after this long, in case its process was killed.
TURN_SECONDS = 10
_POLL_SECONDS = 0.1
_TURN = "signpost.turn"  # the key in request.META

_SUBMISSION = "signpost.submission"  # the key in request.META
REMEMBER_SECONDS = 5 * 60
WAIT_SECONDS = 30
_IN_PROGRESS = b""

logger = logging.getLogger(__name__)


class FormGuardMiddleware(MiddlewareMixin):
    """Must come after CsrfViewMiddleware and SecondFactorMiddleware, and before MessageMiddleware.

    A POST without a ticket, such as a script's, goes straight to its view.
    """

    def process_response(self, request: HttpRequest, response: HttpResponseBase) -> HttpResponseBase:
        _end_turn(request)
        if submission := request.META.pop(_SUBMISSION, None):
            submission.finish(response)
        is_html = response.get("Content-Type", "").startswith("text/html")
        if is_html and isinstance(response, HttpResponse) and form_tickets.uses_tickets(request):
            form_tickets.add_tickets(request, response)
        return response

    def process_view(self, request: HttpRequest, view: Any = None, *arguments: Any) -> HttpResponse | None:
        if not form_tickets.has_ticket(request):
            return None
        # Provider views check the origin instead of a token, and have not done so yet.
        if getattr(view, "csrf_exempt", False) and not is_same_origin(request):
            return None
        owner = form_tickets.get_owner(request)
        needs_owner = owner and getattr(view, "login_required", True)
        if needs_owner and owner != form_tickets.get_account(request):
            return render_session_ended(request)
        return _claim(request)


def _claim(request: HttpRequest) -> HttpResponse | None:
    submission = Submission(request)
    try:
        response = submission.claim()
        if response is None:
            request.META[_SUBMISSION] = submission
            _take_turn(request)
    except DatabaseError as error:
        # Django passes only a view's errors to the middleware that handles these.
        if response := render_storage_error(request, error):
            return response
        raise
    return response


def _take_turn(request: HttpRequest) -> None:
    """If the request edits a record, wait until no process is saving the same screen, so that it sees their changes."""
    if not edits_stored_values(request.POST):
        return
    key = f"turn:{request.path}"
    while not caches["shared"].add(key, True, TURN_SECONDS):
        time.sleep(_POLL_SECONDS)
    request.META[_TURN] = key


def _end_turn(request: HttpRequest) -> None:
    if key := request.META.pop(_TURN, None):
        try:
            caches["shared"].delete(key)
        except DatabaseError:
            logger.warning("A form's turn could not be ended.")


class Submission:
    """One opening of a form, sent with one set of answers.

    The outcome's message can quote the answers, so it is encrypted with a key that only the same request can give.
    """

    def __init__(self, request: HttpRequest) -> None:
        self._request = request
        self._session_key = request.session.session_key
        files = [(name, file.name, file.size) for name, files in request.FILES.lists() for file in files]
        content = json.dumps([request.get_full_path(), list(request.POST.lists()), files])
        self._cache_key = salted_hmac("signpost.submission", content, algorithm="sha256").hexdigest()
        secret = salted_hmac("signpost.submission-outcome", content, algorithm="sha256").digest()
        self._cipher = Fernet(base64.urlsafe_b64encode(secret))

    def claim(self) -> HttpResponse | None:
        """Return None if this request is to run the view. A repeat waits for the first request's response instead."""
        cache = caches["shared"]
        deadline = time.monotonic() + WAIT_SECONDS
        while True:
            outcome = cache.get(self._cache_key)
            if outcome is None and cache.add(self._cache_key, _IN_PROGRESS, REMEMBER_SECONDS):
                return None
            if outcome:
                return self._decrypt(outcome)
            if time.monotonic() >= deadline:
                response = render(self._request, "409_still_saving.html", status=409)
                add_never_cache_headers(response)
                return response
            time.sleep(_POLL_SECONDS)

    def finish(self, response: HttpResponseBase) -> None:
        """Remember a redirect, which is how a form reports that it is done. Any other form can be sent again."""
        cache = caches["shared"]
        # A repeat must not be told that it has signed in, because it would not get the session's cookie.
        is_same_session = self._request.session.session_key == self._session_key
        try:
            if isinstance(response, HttpResponseRedirect) and is_same_session:
                cache.set(self._cache_key, self._encrypt(response), REMEMBER_SECONDS)
            else:
                cache.delete(self._cache_key)
        except DatabaseError:
            # The user still needs the view's response. The claim expires by itself.
            logger.warning("The outcome of a form could not be recorded.")

    def _encrypt(self, response: HttpResponseRedirect) -> bytes:
        # A browser drops the first response to a double click, and with it the cookie that holds the message.
        cookies = [cookie.OutputString() for cookie in response.cookies.values()]
        return self._cipher.encrypt(json.dumps([response.url, cookies]).encode())

    def _decrypt(self, outcome: bytes) -> HttpResponseRedirect:
        url, cookies = json.loads(self._cipher.decrypt(outcome))
        response = HttpResponseRedirect(url)
        for cookie in cookies:
            response.cookies.load(cookie)
        return response
