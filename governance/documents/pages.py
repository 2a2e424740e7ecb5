"""The base class for pages that boards approve.

A governed page holds the draft of one edition. The public is served the snapshot instead (see
governance/middleware.py). Every way of publishing the page checks the approval status first.
"""

import logging
from typing import Any, Self

import nh3
from django.contrib.auth.context_processors import PermWrapper
from django.core import checks
from django.core.exceptions import FieldDoesNotExist, PermissionDenied, ValidationError
from django.db.models import Q
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.utils.html import format_html, linebreaks, strip_tags
from django.utils.safestring import SafeString, mark_safe
from wagtail.actions.publish_page_revision import PublishPageRevisionAction
from wagtail.admin.panels import CommentPanel, FieldPanel, Panel
from wagtail.blocks import StreamValue
from wagtail.fields import StreamField
from wagtail.locks import BaseLock
from wagtail.models import COMMENTS_RELATION_NAME, Page, Revision

from governance.core.files import snapshot_html
from governance.core.redaction import permissions as redaction_permissions
from governance.documents import amendments, approval_status, serializers
from governance.documents.drafting.permissions import writes_for_lead
from governance.documents.drafting.selectors import is_open_to_editors
from governance.documents.permissions import GovernedPagePermissions
from governance.models import Edition, Pin
from governance.models.hiding import reader
from governance.states import CORRECTABLE, EditionState
from signpost.database.erasure import ERASED
from signpost.errors import ErrorDetail
from signpost.forms.pages import PageForm

logger = logging.getLogger(__name__)

# The log action that `publish_scheduled` passes.
SCHEDULED = "wagtail.publish.scheduled"

# Grants access to the Governance section. Editors who only draft do not have it.
VIEW_GOVERNANCE_PERMISSION = "governance.view_edition"

NO_TEXT = ErrorDetail("There is no text yet.", code="no_text")

READABLE_TAGS = {
    *("h2", "h3", "h4", "p", "br", "hr", "blockquote", "strong", "b", "em", "i", "a", "ul", "ol", "li"),
    *("table", "caption", "thead", "tbody", "tr", "th", "td"),
    *("code", "sup", "sub", "s", "div", "span", "figure", "figcaption", "details", "summary"),
}
READABLE_ATTRIBUTES = {
    **{tag: {"class"} for tag in ("p", "strong", "ol", "ul", "figure", "details", "summary")},
    "a": {"href"},
    "th": {"scope", "colspan", "rowspan"},
    "td": {"colspan", "rowspan"},
    "div": {"class", "tabindex"},
    "span": {"class", "aria-hidden", "data-image"},
}


class PassageLock(BaseLock):
    """Lock the page for everyone during approval. Based on the governance tables, not on Wagtail's workflow."""

    def for_user(self, user: Any) -> bool:
        return True

    def get_message(self, user: Any) -> str:
        return format_html(
            "<b>{}</b> is awaiting approval, so it cannot be edited.",
            self.object.title,
        )

    def get_locked_by(self, user: Any) -> str:
        return "Locked: awaiting approval"

    def get_description(self, user: Any) -> str:
        return "Return it to draft to edit the text"


class SettledLock(BaseLock):
    """Restrict editing to governance officers once the edition is no longer a draft.

    Editors can also make the changes that a condition needs, once the lead officer has returned the text to them.
    """

    def for_user(self, user: Any) -> bool:
        if user.has_perm(VIEW_GOVERNANCE_PERMISSION):
            return False
        return not is_open_to_editors(self.object.edition)

    def get_message(self, user: Any) -> str:
        if not self.for_user(user):
            return ""
        return format_html(
            "<b>{}</b> is no longer a draft, so you cannot edit it. Ask its lead officer about a correction.",
            self.object.title,
        )

    def get_locked_by(self, user: Any) -> str:
        return "Locked: no longer a draft" if self.for_user(user) else "Locked for editors"

    def get_description(self, user: Any) -> str:
        return (
            "Start a new version to change the text" if self.for_user(user) else "Only governance officers can edit it"
        )


class EditionPanel(Panel):
    """Show the page's edition and status above the editor, with a link to submit it."""

    class BoundPanel(Panel.BoundPanel):
        template_name = "governance/admin/documents/page_edition.html"

        def get_context_data(self, parent_context: dict[str, Any] | None = None) -> dict[str, Any]:
            edition = self.instance.edition if self.instance.pk else None
            return super().get_context_data(parent_context) | {
                "edition": edition,
                "is_drafted": edition is not None and edition.state == EditionState.DRAFTING,
                "is_correctable": edition is not None and edition.state in CORRECTABLE,
                "changes_for": amendments.find_decision_awaiting_changes(edition) if edition else None,
                "may_send": edition is not None and self._may_send(edition),
                "perms": PermWrapper(self.request.user),
                "may_see": self.request.user.has_perm(VIEW_GOVERNANCE_PERMISSION),
            }

        def _may_send(self, edition: Edition) -> bool:
            return is_open_to_editors(edition) and writes_for_lead(self.request.user, edition)


class GovernedPage(Page):
    """The draft of one edition.

    `pinned_fields` lists the fields that a body approves, in reading order. `pinned_schema` is the first version of
    the snapshot format that can hold the page. Later versions are in `snapshot_format`.
    """

    pinned_fields: tuple[str, ...] = ()
    pinned_schema = 0
    # The `Document.Kind` whose editions use this page type.
    document_kind = ""
    may_use_reserved_urls = True
    # The page holds a draft, so the public search has its approved text instead.
    is_searchable = False

    base_form_class = PageForm
    # Wagtail's own title panel needs a slug field to fill in.
    content_panels = [EditionPanel(), FieldPanel("title", classname="title"), CommentPanel()]
    # No address or search settings: the public reads the approved version, not this page.
    promote_panels: list[Any] = []
    # No scheduling or privacy settings: decisions determine when the text is public, and to whom.
    settings_panels: list[Any] = []

    class Meta:
        abstract = True

    @classmethod
    def check(cls, **kwargs: Any) -> list[checks.CheckMessage]:
        return [*super().check(**kwargs), *_pinned_field_errors(cls)]

    def serializable_data(self) -> dict[str, Any]:
        """Store only the comments' positions, which is all that Wagtail reads back from a revision.

        A snapshot's revision cannot be changed, so comment text in it could not be erased.
        """
        data: dict[str, Any] = super().serializable_data()
        positions = [{"pk": comment["pk"], "position": comment["position"]} for comment in data[COMMENTS_RELATION_NAME]]
        return data | {COMMENTS_RELATION_NAME: positions}

    # Snapshots

    def pinned_content(self) -> dict[str, Any]:
        """Return the declared fields as JSON values, which are equal exactly when the draft is the same.

        A live block contributes its settings. The values it shows are stored with the snapshot's HTML and files, so
        that new data does not make a locked draft count as altered.
        """
        return {name: self._pinned_value(name) for name in self._list_stored_fields()}

    def _list_stored_fields(self) -> list[str]:
        """Leave out an empty cover, so that a text has the same snapshot as one that predates covers."""
        return [name for name in self.pinned_fields if name != "cover" or getattr(self, name)]

    def _pinned_value(self, name: str) -> Any:
        field = self._meta.get_field(name)
        value = getattr(self, name)
        if isinstance(field, StreamField):
            return serializers.values(value.stream_block, value)
        return field.value_to_string(self) if value is not None else None

    def readable_html(self) -> SafeString:
        """Return the sanitised HTML that a snapshot stores: no title, and a placeholder for each image."""
        markup, _ = self._render()
        cleaned = nh3.clean(markup, tags=READABLE_TAGS, attributes=READABLE_ATTRIBUTES)
        return mark_safe(cleaned) + self.generated_html()  # noqa: S308 (just cleaned)

    def generated_html(self) -> SafeString:
        """Return the end of the text, which comes from the edition's records instead of the page's fields."""
        return mark_safe("")

    def as_submitted(self, pin: Pin) -> Self:
        """Return the page with any part of its draft that revisions do not store as it is in `pin`."""
        return self

    def preview_html(self) -> SafeString:
        """Return the draft as the public would see it, with its images embedded."""
        sources = {file.sha256: snapshot_html.data_url(file.media_type, file.data) for file in self._images()}
        return snapshot_html.insert_images(self.readable_html(), sources)

    def _render(self) -> tuple[str, dict[str, bytes]]:
        parts = (self._readable(name) for name in self._list_stored_fields() if name != "title")
        return snapshot_html.extract_images("\n".join(parts))

    def _images(self) -> list[serializers.Attachment]:
        return [serializers.Attachment(name, data) for name, data in self._render()[1].items()]

    def _readable(self, name: str) -> str:
        value = getattr(self, name)
        if isinstance(self._meta.get_field(name), StreamField):
            return "\n".join(str(child.render()) for child in value)
        return linebreaks(value, autoescape=True) if value else ""

    def pinned_streams(self) -> list[StreamValue]:
        """Return the values of the StreamFields in `pinned_fields`."""
        return [
            getattr(self, name) for name in self.pinned_fields if isinstance(self._meta.get_field(name), StreamField)
        ]

    def attachments(self) -> list[serializers.Attachment]:
        """Return the documents and images that a snapshot stores, each once. Raises FileNotFoundError if one is missing."""
        for stream in self.pinned_streams():
            serializers.require_image_files(stream)
        documents = (
            document
            for stream in self.pinned_streams()
            for document in serializers.documents(stream.stream_block, stream)
        )
        files = {file.anchor: file for file in (*self._images(), *map(serializers.attachment, documents))}
        return sorted(files.values(), key=lambda file: (file.name, file.sha256))

    def validate_draft(self) -> list[str]:
        """Check that the draft is complete enough to submit. Wagtail allows incomplete drafts to be saved."""
        errors = self._validate_pinned_fields()
        for stream in self.pinned_streams():
            errors.extend(serializers.validate_stream(stream))
        if errors:
            return errors
        text = strip_tags(self.readable_html())
        if not text.strip():
            return [NO_TEXT]
        if ERASED in f"{self.title} {text}":
            return [
                ErrorDetail(
                    f"The draft contains “{ERASED}”. Rewrite that part so that it reads without the erased text.",
                    code="contains_erased_text",
                )
            ]
        return []

    def _validate_pinned_fields(self) -> list[str]:
        try:
            self.clean_fields(exclude={field.name for field in self._meta.fields} - set(self.pinned_fields))
        except ValidationError as error:
            return [
                ErrorDetail(
                    f"{str(self._meta.get_field(name).verbose_name).capitalize()}: {message}", code="invalid_field"
                )
                for name, messages in error.message_dict.items()
                for message in messages
            ]
        return []

    # Publishing and locking

    def permissions_for_user(self, user: Any) -> GovernedPagePermissions:
        return GovernedPagePermissions(user, self)

    def publish(
        self,
        revision: Revision,
        user: Any = None,
        changed: bool = True,
        log_action: bool | str = True,
        previous_revision: Revision | None = None,
        skip_permission_checks: bool = False,
    ) -> None:
        """Publish `revision` if it is the adopted version and is in force, or else raise PermissionDenied.

        A scheduled publication only loses its schedule, because an exception would stop later pages from going live.
        """
        if errors := approval_status.validate_publish(revision):
            if log_action == SCHEDULED:
                self.revisions.update(approved_go_live_at=None)
                logger.warning("Page %s was scheduled but not published: %s", self.pk, " ".join(errors))
                return
            raise PermissionDenied(" ".join(errors))
        action = PublishPageRevisionAction(
            revision, user=user, changed=changed, log_action=log_action, previous_revision=previous_revision
        )
        action.object.go_live_at = action.object.expire_at = None
        action.execute(skip_permission_checks=skip_permission_checks)

    def unpublish(self, *args: Any, **kwargs: Any) -> None:
        """Raise PermissionDenied if the page has an edition, which only a decision can withdraw or replace."""
        if Edition.objects.filter(page_id=self.pk).exists():
            raise PermissionDenied("A strategy or plan cannot be unpublished. Withdraw or replace it instead.")
        super().unpublish(*args, **kwargs)

    def get_lock(self) -> BaseLock | None:
        if approval_status.is_locked_for_approval(self):
            return PassageLock(self)
        if Edition.objects.filter(page_id=self.pk).exclude(state=EditionState.DRAFTING).exists():
            return SettledLock(self)
        return super().get_lock()

    @property
    def has_workflow(self) -> bool:
        """Prevent manual workflows. `documents.workflow` starts one that mirrors the approval status."""
        return False

    def get_workflow(self) -> None:
        return None

    # Read access

    def get_admin_display_title(self) -> str:
        """Hide the title from users who may not read the text, as Wagtail shows it in places without a permission
        check.
        """
        officer = reader.current_officer()
        is_private = officer is not None and self.pk in redaction_permissions.private_pages(officer.user)
        return "Private" if is_private else str(super().get_admin_display_title())

    @property
    def edition(self) -> Edition | None:
        """The edition of this page, or of the page that it is an alias or translation of."""
        same_text = Q(page_id__in=[self.pk, self.alias_of_id]) | Q(page__translation_key=self.translation_key)
        return Edition.objects.filter(same_text).select_related("document").first()

    def get_template(self, request: HttpRequest, *args: Any, **kwargs: Any) -> str:
        """Return the template for previews. The page itself is never served."""
        return "governance/documents/draft.html"

    def get_url_parts(self, request: HttpRequest | None = None) -> tuple[int, str, str] | None:
        """Use the edition's URL, which does not change when the page moves."""
        parts = super().get_url_parts(request)
        edition = self.edition
        return (parts[0], parts[1], edition.get_absolute_url()) if parts and edition else parts

    def serve(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        """Redirect to the edition if it is public, or else raise Http404."""
        edition = self.edition
        if edition is None or not approval_status.is_public(edition):
            raise Http404
        return redirect(edition)

    def get_sitemap_urls(self, request: HttpRequest | None = None) -> list[dict[str, Any]]:
        """Return none. The sitemap lists the public editions themselves."""
        return []


def _pinned_field_errors(page_class: type[GovernedPage]) -> list[checks.CheckMessage]:
    errors = []
    if "title" not in page_class.pinned_fields or page_class.pinned_schema < 1:
        errors.append("A governed page must include 'title' in pinned_fields and set pinned_schema to 1 or more.")
    for name in page_class.pinned_fields:
        try:
            page_class._meta.get_field(name)
        except FieldDoesNotExist:
            errors.append(f"The pinned field “{name}” does not exist.")
    return [checks.Error(message, obj=page_class, id="governance.E001") for message in errors]
