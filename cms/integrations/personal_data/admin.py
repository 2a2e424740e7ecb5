"""The erasure screens that subject access results link to."""

from collections.abc import Callable
from functools import partial
from http import HTTPStatus
from typing import Any

from django.contrib import messages
from django.core.exceptions import PermissionDenied
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import URLPattern, path, reverse

from cms.integrations.personal_data import actions
from cms.integrations.personal_data.contacts import list_versions
from cms.integrations.personal_data.eraser import is_searchable
from cms.integrations.personal_data.forms import EraseCommentForm, EraseContactForm, EraseNameForm, NameInPlace
from cms.integrations.personal_data.places import Places
from cms.integrations.personal_data.rules import get_readable_comments
from governance.admin.base import form_view, is_information_officer, render_admin, run_action
from governance.admin.base_forms import BaseActionForm
from governance.models import Person


def admin_urls() -> list[URLPattern]:
    return [
        path("erase/contact/<slug:kind>/<int:pk>/<int:position>/", _erase_contact, name="erase-contact"),
        path("erase/name/<slug:place>/", _erase_name, name="erase-name"),
        path("erase/comment/<int:pk>/", _erase_comment, name="erase-comment"),
    ]


@form_view
def _erase_contact(request: HttpRequest, by: Person, kind: str, pk: int, position: int) -> HttpResponse:
    if not is_information_officer(request):
        raise PermissionDenied
    for version in list_versions(Places()):
        if version.kind == kind and version.pk == pk and version.position == position:
            return _confirm(request, "contact", EraseContactForm, version, partial(actions.erase_contact, by=by))
    raise Http404


@form_view
def _erase_name(request: HttpRequest, by: Person, place: str) -> HttpResponse:
    if not is_information_officer(request):
        raise PermissionDenied
    name = request.GET.get("name", "").strip()
    if not is_searchable(name):
        raise Http404
    erase = partial(actions.erase_name, name=name, by=by)
    return _confirm(request, "name", EraseNameForm, NameInPlace(name, place), erase)


@form_view
def _erase_comment(request: HttpRequest, by: Person, pk: int) -> HttpResponse:
    if not is_information_officer(request):
        raise PermissionDenied
    comment = get_object_or_404(get_readable_comments(), pk=pk)
    erase = partial(actions.erase_comment, comment=comment, by=by)
    return _confirm(request, "comment", EraseCommentForm, comment, erase)


def _confirm(
    request: HttpRequest, noun: str, form_class: type[BaseActionForm], about: Any, erase: Callable[..., Any]
) -> HttpResponse:
    is_post = request.method == "POST"
    form = form_class(request.POST if is_post else None, about=about)
    search_url = reverse("governance_admin:disclosure")
    if "places" in form.fields and not form.fields["places"].choices:  # type: ignore[attr-defined]
        messages.info(request, "No record has that name now.")
        return redirect(search_url)
    success = f"{noun.capitalize()} erased from what you selected. Search again, to check that no other record has it."
    if form.is_valid() and run_action(request, success, partial(erase, **form.cleaned_data)):
        return redirect(search_url)
    status = HTTPStatus.UNPROCESSABLE_ENTITY if is_post else HTTPStatus.OK
    crumb = ("Subject access search", search_url)
    return render_admin(request, "form", f"Erase {noun}", crumb, status=status, form=form, button=form.button)
