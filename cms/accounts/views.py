"""Account pages that wrap allauth's."""

from typing import cast

from allauth.account import views as allauth_views
from django.contrib.auth.decorators import login_required
from django.http import HttpRequest, HttpResponse

from cms.accounts.actions import sync_email_address
from cms.models import User


@login_required
def change_email(request: HttpRequest) -> HttpResponse:
    sync_email_address(cast(User, request.user))
    return cast(HttpResponse, allauth_views.email(request))
