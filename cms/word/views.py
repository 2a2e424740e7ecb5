"""Admin screens that import a Word file."""

from collections.abc import Iterator
from functools import cached_property
from typing import IO, Any

from django.core.exceptions import PermissionDenied, ValidationError
from django.http import Http404
from django.shortcuts import get_object_or_404
from django.urls import reverse
from wagtail.admin.widgets import Button
from wagtail.images import get_image_model
from wagtail.models import Page
from wagtail.permissions import policy_registry

from cms.word import actions, presenters
from cms.word.content import WordContent
from cms.word.forms import ChoicesForm, UploadForm
from cms.word.parts import KEPT
from cms.word.revision import CurrentDraft, RawBlock, is_new_picture
from governance.documents.pages import GovernedPage
from governance.models import Edition
from governance.overview.editions.admin.progress import get_draft_url
from governance.states import EditionState
from signpost.blocks.stream import MIN_HEADINGS_FOR_CONTENTS
from signpost.inputs.exceptions import UnreadableInputError
from signpost.inputs.import_view import ImportResult, ImportView
from signpost.pages.base import BasePage, get_option, get_page_types
from signpost.screens.action_view import build_breadcrumbs


def get_child_model(parent: Page) -> type[Page] | None:
    """Return the type of page that a Word file becomes under `parent`, if any."""
    for model in get_page_types("is_article"):
        if issubclass(model, BasePage) and model.can_create_at(parent):
            return model
    return None


class WordImportView(ImportView):
    template_name = "wagtailadmin/word/import.html"
    page_title = "Import from Word"
    form_class = UploadForm
    confirm_label = "Save draft"
    success_message = "Saved as a draft. {summary}."
    page: Page
    parent: Page | None = None

    @cached_property
    def draft(self) -> CurrentDraft:
        return CurrentDraft(self.page)

    def get_breadcrumbs_items(self) -> list[dict[str, str]]:
        page, view = (self.parent, "wagtailadmin_explore") if self.parent else (self.page, "wagtailadmin_pages:edit")
        return build_breadcrumbs(self.page_title, (page.get_admin_display_title(), reverse(view, args=[page.pk])))

    def get_details(self, form: UploadForm) -> dict[str, Any]:
        document = form.document
        return {"html": document.html, "notices": document.notices, "version": document.identifier}

    def get_options_form(self, data: Any) -> ChoicesForm:
        is_governed = isinstance(self.page, GovernedPage)
        content = WordContent(self.details["html"], self.draft.marked_ids, is_governed=is_governed)
        return ChoicesForm(data, content=content, draft=self.draft, file_name=self.details["file_name"])

    def get_preview_key(self, options: Any) -> str:
        """Typing alt text needs no second preview, but somebody else's edit does."""
        revision = self.page.latest_revision
        return f"{revision.pk} {revision.created_at}" if revision else "new"

    def run(self, file: IO[bytes], options: Any, *, dry_run: bool) -> ImportResult:
        blocks = self.draft.merge(options.get_parts())
        may_add_images = policy_registry.get_by_type(get_image_model()).user_has_permission(self.request.user, "add")
        if any(map(is_new_picture, blocks)) and not may_add_images:
            raise UnreadableInputError("This file has pictures, and you do not have permission to add images.")
        if dry_run:
            self._prepare_preview(options, blocks)
            return ImportResult(
                presenters.summarise(blocks), "", [presenters.render_block(self.page, block) for block in blocks]
            )
        self.page.title = options.cleaned_data["title"]
        setattr(self.page, self.page.summary_field, options.cleaned_data["summary"])
        try:
            actions.save_draft(self.page, blocks, parent=self.parent, user=self.request.user)
        except ValidationError as error:
            raise UnreadableInputError("\n".join(error.messages)) from error
        return ImportResult(presenters.summarise(blocks), self._get_next_url())

    def _get_next_url(self) -> str:
        if edition := Edition.objects.filter(page=self.page.pk, state=EditionState.DRAFTING).first():
            return get_draft_url(edition, self.request.user)
        return reverse("wagtailadmin_pages:edit", args=[self.page.pk])

    def _prepare_preview(self, options: ChoicesForm, blocks: list[RawBlock]) -> None:
        self.notices = [*self.details["notices"], *options.content.notices]
        has_headings = any(block["type"] == "heading" for block in blocks)
        if len(options.headings) >= MIN_HEADINGS_FOR_CONTENTS and not has_headings:
            self.warnings.append(
                "The text has no main headings, so it will have no contents list. "
                "Below the text, choose which bold lines are headings."
            )


class NewPageView(WordImportView):
    def get_blocking_errors(self) -> list[str]:
        self.parent = get_object_or_404(Page, pk=self.kwargs["parent_id"]).specific
        if not self.parent.permissions_for_user(self.request.user).can_add_subpage():
            raise PermissionDenied
        if (model := get_child_model(self.parent)) is None:
            raise Http404
        self.page = model()
        self.intro = f"The file will become a draft {model._meta.verbose_name} under “{self.parent.title}”."
        return []


class RevisePageView(WordImportView):
    def get_blocking_errors(self) -> list[str]:
        page = get_object_or_404(Page, pk=self.kwargs["page_id"], alias_of=None).specific
        user = self.request.user
        if not get_option(type(page), "is_article"):
            raise Http404
        if not page.permissions_for_user(user).can_edit():
            raise PermissionDenied
        self.page = page.get_latest_revision_as_object()
        self.intro = f"The file will become the text of “{self.page.title}”, as a draft. Earlier versions stay in the page’s history."
        lock = page.get_lock()
        return [lock.get_message(user)] if lock and lock.for_user(user) else []

    def get_options_form(self, data: Any) -> ChoicesForm:
        options = super().get_options_form(data)
        if self._may_lose_edits():
            options.ask_before_replacing(self.draft)
        return options

    def _may_lose_edits(self) -> bool:
        if version := self.details.get("version"):
            return bool(self.draft.blocks) and version != self.draft.version
        # Nothing says how old this file is, so any edit since the page was created may be missing from it.
        return bool(self.draft.blocks) and self.page.revisions.count() > 1

    def is_confirmed(self, options: Any, preview_key: str) -> bool:
        return super().is_confirmed(options, preview_key) and not options.lacks_consent

    def _explain_refusal(self, options: ChoicesForm) -> None:
        is_same_preview = self.request.POST["confirm"] == self.get_preview_key(options)
        if is_same_preview and options.consent is not None:
            message = "Tick this box to save, or download the draft again and make your changes in that file."
            options.add_error(options.consent.name, ValidationError(message, code="would_replace_edits"))
        else:
            self.warnings.append("The draft was edited after your preview. Check the changes again, then save.")

    def _prepare_preview(self, options: ChoicesForm, blocks: list[RawBlock]) -> None:
        super()._prepare_preview(options, blocks)
        if "confirm" in self.request.POST:
            self._explain_refusal(options)
        version = self.details.get("version")
        if options.consent is not None and version and (downloaded := self.draft.find_earlier(version)):
            self.later_edits = presenters.compare_pages(downloaded, self.page)
        if options.content.title not in ("", options.cleaned_data["title"]):
            self.notices.append(
                f"The title in Word (“{options.content.title}”) is not used. You can change the title below."
            )
        if any(part.type == KEPT for part in options.content.parts):
            self.notices.append(
                "Live data, attached documents, videos and a plan’s actions are not read from Word. "
                "Any edits to them were left out."
            )
        if any(block["type"] == "attachment" for block in blocks):
            self.notices.append("The draft keeps its attached documents. To remove one, use the page editor.")
        if actions.get_displaced_comments(self.page, blocks):
            self.notices.append("Colleagues’ open comments on the changed text will move to the page’s title.")
        self.losses = list(presenters.list_losses(self.draft, blocks))
        data = options.cleaned_data
        self.comparison = presenters.compare(self.draft, blocks, title=data["title"], summary=data["summary"])
        self.is_unchanged = blocks == list(self.draft.blocks.values())


def page_header_buttons(page: Page, user: Any, view_name: str, **kwargs: Any) -> Iterator[Button]:
    if view_name == "index" and get_child_model(page) and page.permissions_for_user(user).can_add_subpage():
        yield Button(
            "Import child page from Word", reverse("word:new", args=[page.pk]), icon_name="upload", priority=16
        )
