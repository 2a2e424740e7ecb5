"""A screen that declares only its model, form and action has permissions, limits and the guard against lost changes."""

import pytest
from django import forms
from django.contrib.auth.models import Permission
from django.contrib.messages.storage.cookie import CookieStorage
from django.core.exceptions import PermissionDenied
from django.test import RequestFactory

from cms.models import User
from localoffer.exceptions import ActionError
from localoffer.models import SharedContact
from signpost.inputs.limits import MAX_LONG_TEXT
from signpost.screens.action_view import ActionView

pytestmark = pytest.mark.django_db


class ContactForm(forms.ModelForm):
    note = forms.CharField(required=False, widget=forms.Textarea)

    class Meta:
        model = SharedContact
        fields = ["name", "hours"]


def save_contact(*, contact, by, name, hours, note):
    if hours == "Never":
        raise ActionError("A contact must open.", code="never_open")
    SharedContact.objects.filter(pk=contact.pk).update(name=name, hours=hours)


class ContactView(ActionView):
    model = SharedContact
    subject = "contact"
    form_class = ContactForm
    action = staticmethod(save_contact)
    success_message = "Saved {object}."


@pytest.fixture(autouse=True)
def contact():
    return SharedContact.objects.create(key="team", name="Team", hours="Mondays")


@pytest.fixture
def user():
    user = User.objects.create(email="editor@example.org")
    user.user_permissions.add(Permission.objects.get(codename="change_sharedcontact"))
    return user


def send(user, data=None, view=None, path="/"):
    request = RequestFactory().get(path) if data is None else RequestFactory().post(path, data)
    request.user = user
    request._messages = CookieStorage(request)
    response = (view or ContactView.as_view())(request, pk="team")
    response.messages = [str(message).strip() for message in request._messages]
    return response


def open_form(user):
    return {field.name: field.value() or "" for field in send(user).context_data["form"]}


def test_a_valid_form_calls_the_action_and_redirects_with_a_message(user, contact):
    response = send(user, open_form(user) | {"hours": "Fridays"}, path="/?next=/admin/contacts/")

    contact.refresh_from_db()
    assert contact.hours == "Fridays"
    assert response.url == "/admin/contacts/"
    assert "Saved Team." in response.messages[0]


def test_the_actions_error_is_shown_with_the_input(user):
    response = send(user, open_form(user) | {"hours": "Never"})

    form = response.context_data["form"]
    assert response.status_code == 422
    assert form.has_error("__all__", "never_open")
    assert form["hours"].value() == "Never"


@pytest.mark.everyday
def test_a_blocking_error_replaces_the_form_and_refuses_a_post(user, contact):
    view = ContactView.as_view(validator=lambda contact, by: ["It is closed."])

    assert send(user, view=view).context_data["blocking_errors"] == ["It is closed."]
    assert send(user, {"name": "Other"}, view).status_code == 422
    assert SharedContact.objects.get(pk="team").name == "Team"


def test_the_models_permission_is_needed():
    with pytest.raises(PermissionDenied):
        send(User.objects.create(email="other@example.org"))


def test_a_screen_with_no_model_is_for_administrators(user):
    with pytest.raises(PermissionDenied):
        send(user, view=ActionView.as_view())


def test_the_second_person_sees_the_first_ones_change_before_saving(user, contact):
    first = open_form(user)
    second = open_form(user)

    send(user, first | {"name": "Transport"})
    form = send(user, second | {"hours": "Fridays"}).context_data["form"]

    contact.refresh_from_db()
    assert contact.hours == "Mondays"
    send(user, {field.name: field.value() or "" for field in form})
    contact.refresh_from_db()
    assert (contact.name, contact.hours) == ("Transport", "Fridays")


def test_text_has_a_limit(user):
    response = send(user, open_form(user) | {"note": "x" * (MAX_LONG_TEXT + 1)})

    assert response.context_data["form"].has_error("note", "max_length")
