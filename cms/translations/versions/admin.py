"""The screens that add an Easy Read or translation, and that say which edition one belongs to."""

from collections.abc import Iterator
from typing import Any

from django import forms
from django.conf import settings
from django.db.models import QuerySet
from django.shortcuts import get_object_or_404
from django.urls import reverse
from wagtail.admin.widgets import Button
from wagtail.coreutils import get_content_languages
from wagtail.models import Page

from cms.models import StandardPage
from cms.models.document_versions import get_led_edition_ids
from cms.translations.versions import actions, permissions
from cms.translations.versions.public_text import find_public_texts, get_edit_url
from governance.core.redaction.permissions import can_read_draft, redactor_for
from governance.documents import approval_status
from governance.documents.drafting.permissions import get_readable_documents
from governance.documents.pages import GovernedPage
from governance.models import Edition
from governance.overview.editions.admin.progress import get_draft_url
from signpost.screens.action_view import ActionView, Crumb

_ADD_TITLE = "Add Easy Read or translation"
_NO_EDITION = "none"


def _get_editions(user: Any) -> QuerySet[Edition]:
    """Return the editions that the user may know of, and may give an Easy Read or translation."""
    editions = Edition.objects.filter(document__in=get_readable_documents(user))
    if not permissions.is_editor(user):
        editions = editions.filter(pk__in=get_led_edition_ids(user))
    return editions.exclude(redactor_for(user).kept_back("edition"))


def _list_formats() -> dict[str, str]:
    languages = sorted(get_content_languages().items(), key=lambda language: str(language[1]))
    translations = {code: name for code, name in languages if code != settings.LANGUAGE_CODE}
    return {actions.EASY_READ: "Easy Read"} | translations


class _AddForm(forms.Form):
    version = forms.ChoiceField(choices=_list_formats, label="Format or language")


class AddVersionView(ActionView):
    model = Edition
    template_name = "wagtailadmin/translations/add_version.html"
    page_title = _ADD_TITLE
    header_icon = "globe"
    form_class = _AddForm
    success_message = "Page created as a draft."

    def user_has_permission(self, permission: str) -> bool:
        return permissions.can_add(self.request.user, self.kwargs["pk"])

    def get_queryset(self) -> QuerySet[Edition]:
        return _get_editions(self.by)

    def get_crumbs(self) -> list[Crumb]:
        return [(str(self.object), get_draft_url(self.object, self.by))] if self.object.page_id else []

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        versions = StandardPage.objects.filter(edition=self.object, alias_of=None)
        return super().get_context_data(versions=versions, **kwargs)

    def run(self, **values: Any) -> StandardPage:
        is_empty = "from-word" in self.request.POST or not self._can_read_text()
        return actions.add_version(edition=self.object, version=values["version"], is_empty=is_empty, by=self.by)

    def _can_read_text(self) -> bool:
        return approval_status.is_public(self.object) or can_read_draft(self.object, self.by)

    def get_success_url(self) -> str:
        if "from-word" in self.request.POST:
            return reverse("word:revise", args=[self.result.pk])
        return get_edit_url(self.result.pk, self.object.pk)


class _EditionForm(forms.Form):
    edition = forms.ChoiceField(label="Which version is it about?", widget=forms.RadioSelect)
    is_easy_read = forms.BooleanField(label="It is in Easy Read", required=False)


class ChooseEditionView(ActionView):
    page_title = "Choose the version"
    header_icon = "globe"
    form_class = _EditionForm
    button = "Save"

    def user_has_permission(self, permission: str) -> bool:
        return _can_choose(self.object, self.request.user)

    def get_object(self) -> StandardPage:
        return get_object_or_404(StandardPage, pk=self.kwargs["page_id"], alias_of=None)

    def get_crumbs(self) -> list[Crumb]:
        return [(self.object.draft_title, reverse("wagtailadmin_pages:edit", args=[self.object.pk]))]

    def get_initial(self) -> dict[str, Any]:
        return {"edition": self.object.edition_id, "is_easy_read": self.object.is_easy_read}

    def get_form(self, form_class: type[Any] | None = None) -> Any:
        form = super().get_form(form_class)
        form.fields["edition"].choices = self._list_choices()
        form.fields["edition"].help_text = (
            f"“{self.object.draft_title}” will name this version, and say if it is a draft or has been replaced. "
            "If you choose one that is not public, the page is unpublished."
        )
        return form

    def _list_choices(self) -> dict[Any, str]:
        editions = _get_editions(self.by)
        if self.object.version_of_id:
            editions = editions.filter(document=self.object.version_of_id)
        public_ids = find_public_texts(edition.pk for edition in editions).keys()
        choices: dict[Any, str] = {
            edition.pk: _describe(edition, is_public=edition.pk in public_ids) for edition in editions
        }
        if permissions.is_editor(self.by):
            choices[_NO_EDITION] = "None: it is an ordinary page"
        return choices

    def run(self, **values: Any) -> None:
        edition_id = None if values["edition"] == _NO_EDITION else int(values["edition"])
        actions.set_edition(page=self.object, edition_id=edition_id, is_easy_read=values["is_easy_read"], by=self.by)


def _describe(edition: Edition, *, is_public: bool) -> str:
    status = edition.get_state_display().lower()
    if not is_public:
        status += ", not public"
    return f"{edition} ({status})"


def _can_choose(page: StandardPage, user: Any) -> bool:
    if not page.permissions_for_user(user).can_edit():
        return False
    return permissions.is_editor(user) or page.edition_id in get_led_edition_ids(user)


def page_buttons(page: Page, user: Any, **kwargs: Any) -> Iterator[Button]:
    if isinstance(page, GovernedPage):
        edition = page.edition
        if edition and permissions.can_add(user, edition.pk):
            yield Button(_ADD_TITLE, reverse("add-document-version", args=[edition.pk]), icon_name="globe", priority=6)
    elif isinstance(page, StandardPage) and not page.alias_of_id and _can_choose(page, user):
        url = reverse("choose-document-version", args=[page.pk])
        yield Button("Link to a strategy or plan", url, icon_name="link", priority=90)
