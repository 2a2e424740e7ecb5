"""Account pages that wrap allauth's."""

from typing import cast

from allauth.account import views as allauth_views
from django.conf import settings
from django.contrib.auth.decorators import login_required
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render

from cms.accounts.actions import sync_email_address
from cms.models import User


@login_required
def change_email(request: HttpRequest) -> HttpResponse:
    if not settings.CAN_SEND_EMAIL:
        return render(request, "account/email_not_set_up.html")
    sync_email_address(cast(User, request.user))
    return cast(HttpResponse, allauth_views.email(request))


def reset_password(request: HttpRequest) -> HttpResponse:
    if not settings.CAN_SEND_EMAIL:
        return render(request, "account/email_not_set_up.html")
    return cast(HttpResponse, allauth_views.password_reset(request))
