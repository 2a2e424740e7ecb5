"""An import of the council's old website, and the record of where each page and file went."""

import zlib
from pathlib import Path
from uuid import uuid4

from django.conf import settings
from django.db import models
from wagtail.models import Page, Revision


def decompress_html(data: bytes | memoryview) -> str:
    return zlib.decompress(data).decode() if data else ""


class SiteImport(models.Model):
    class Status(models.TextChoices):
        READING = "reading", "Reading pages"
        REVIEW = "review", "Ready to review"
        IMPORTING = "importing", "Creating drafts"
        PUBLISHING = "publishing", "Publishing"
        DONE = "done", "Imported"
        DISCARDING = "discarding", "Discarding"

    # A URL, an uploaded file's name, or a path that was given to the command.
    source = models.TextField()
    # The addresses after the first, when a list was given.
    listed_urls = models.JSONField(default=list)
    # The linked pages that an editor has ticked.
    added_urls = models.JSONField(default=list)
    # URLs that turned out to be files, feeds or copies.
    non_page_urls = models.JSONField(default=list)
    # How much of the limits has been spent on reading pages.
    bytes_read = models.PositiveBigIntegerField(default=0)
    seconds_reading = models.FloatField(default=0)
    # Where saved pages were on the old site, if that was given.
    folder_url = models.TextField(blank=True)
    is_upload = models.BooleanField(default=False)
    # Other hosts that the editor has allowed files to be copied from.
    file_hosts = models.JSONField(default=list)
    # Names the uploaded file on disk.
    uuid = models.UUIDField(default=uuid4, editable=False)
    parent = models.ForeignKey(Page, null=True, on_delete=models.SET_NULL, related_name="+")
    # CSS selectors for the content of each page, and for the parts to remove from it.
    area = models.TextField(blank=True)
    remove = models.TextField(blank=True)
    repeated = models.JSONField(default=list)
    # The fields of each `extraction.Repeat`, and by its key, whether an editor chose to drop it.
    repeated_text = models.JSONField(default=list)
    drop_answers = models.JSONField(default=dict)

    status = models.CharField(max_length=20, choices=Status, default=Status.READING)
    # Set when the step that `status` names has failed.
    error = models.TextField(blank=True)
    done = models.PositiveIntegerField(default=0)
    # 0 while the number of pages is unknown.
    total = models.PositiveIntegerField(default=0)
    # Counts down while the old site is busy.
    wait_seconds = models.PositiveIntegerField(default=0)
    # True from when every page is stored until the copies expire.
    has_copy = models.BooleanField(default=False)

    created_by = models.ForeignKey(settings.AUTH_USER_MODEL, null=True, on_delete=models.SET_NULL, related_name="+")
    created_at = models.DateTimeField(auto_now_add=True)
    updated_at = models.DateTimeField(auto_now=True)

    class Meta:
        default_permissions = ()
        ordering = ["-pk"]

    def __str__(self) -> str:
        return self.source

    @property
    def upload_path(self) -> Path:
        """Web machines share `imports`, and backups include it."""
        return Path(settings.DATA_DIR, "imports/sites", f"{self.uuid}.zip")

    @property
    def is_from_web(self) -> bool:
        return not self.is_upload and self.source.startswith(("http://", "https://"))

    @property
    def dropped_keys(self) -> frozenset[str]:
        """The keys of the repeated text to leave out. A suggestion applies until an editor answers."""
        keys = set()
        for repeat in self.repeated_text:
            is_suggested = bool(repeat["reason_to_drop"])
            if self.drop_answers.get(repeat["key"], is_suggested):
                keys.add(repeat["key"])
        return frozenset(keys)

    @property
    def is_working(self) -> bool:
        """Whether a background step is unfinished. It may have stopped: see `selectors.is_stopped`."""
        return self.status not in (self.Status.REVIEW, self.Status.DONE)


class OldAddress(models.Model):
    url = models.TextField()
    # A hash of the URL's normal form, which identifies it across imports.
    key = models.CharField(max_length=64, db_index=True)
    # Other URLs that gave the same content.
    aliases = models.JSONField(default=list)
    title = models.CharField(max_length=255, blank=True)
    # The reason that it could not be read or imported.
    error = models.TextField(blank=True)
    error_code = models.CharField(max_length=50, blank=True)
    # Whether this import created the page or file, instead of finding it already there.
    is_new = models.BooleanField(default=False)
    # The page ID or URL that an import gave each old path. A redirect that leads elsewhere is an editor's.
    redirects = models.JSONField(default=dict)

    class Meta:
        abstract = True
        default_permissions = ()
        ordering = ["pk"]

    def __str__(self) -> str:
        return self.title or self.url


class OldPage(OldAddress):
    class Choice(models.TextChoices):
        ADD = "add", "Add to a guide"
        PAGE = "page", "Keep as a page"
        GUIDE = "guide", "Keep as a new guide"
        REDIRECT = "redirect", "Redirect"
        SKIP = "skip", "Redirect without its documents"

    CHOICES_WITH_TARGET = (Choice.ADD, Choice.REDIRECT)
    # These belong to the address, whichever import has it.
    SHARED_FIELDS = (
        "choice",
        "needs_decision",
        "redirect_to_id",
        "page_id",
        "revision_id",
        "content_hash",
        "topic_id",
        "is_topic_chosen",
        "unticked_parts",
        "added_to_id",
        "added_hash",
    )

    site_import = models.ForeignKey(SiteImport, on_delete=models.CASCADE, related_name="pages")
    compressed_html = models.BinaryField(default=bytes)
    # The URL and text of the content's links to pages on the same site.
    links = models.JSONField(default=list)
    word_count = models.PositiveIntegerField(default=0)
    # When the old site says that it was last updated.
    updated_on = models.DateField(null=True, blank=True)
    choice = models.CharField(max_length=10, choices=Choice, default=Choice.PAGE)
    # True while `choice` is only a default.
    needs_decision = models.BooleanField(default=False)
    # The page to redirect to, or the guide to add the text to.
    redirect_to = models.ForeignKey(Page, null=True, blank=True, on_delete=models.SET_NULL, related_name="+")
    # An existing guide or page on the same subject.
    suggestion = models.ForeignKey(Page, null=True, on_delete=models.SET_NULL, related_name="+")
    topic = models.ForeignKey("localoffer.Term", null=True, on_delete=models.SET_NULL, related_name="+")
    # False while the topic is only a suggestion.
    is_topic_chosen = models.BooleanField(default=False)

    page = models.ForeignKey(Page, null=True, on_delete=models.SET_NULL, related_name="+")
    # The latest revision that an import saved, and a hash of its content. The hash outlives a deleted page.
    revision = models.ForeignKey(Revision, null=True, on_delete=models.SET_NULL, related_name="+")
    content_hash = models.CharField(max_length=64, blank=True)
    # The keys of the parts that the editor unticked, and the blocks that publishing will add to the guide.
    unticked_parts = models.JSONField(default=list)
    local_blocks = models.JSONField(default=list)
    # The guide that has been given the text, and a hash of that text.
    added_to = models.ForeignKey(Page, null=True, on_delete=models.SET_NULL, related_name="+")
    added_hash = models.CharField(max_length=64, blank=True)
    # Sentences about what was left out or needs checking.
    notes = models.JSONField(default=list)
    # The reason that the last attempt to publish passed over it.
    publish_note = models.TextField(blank=True)

    @property
    def html(self) -> str:
        return decompress_html(self.compressed_html)

    @html.setter
    def html(self, html: str) -> None:
        self.compressed_html = zlib.compress(html.encode(errors="replace"))

    @property
    def is_to_import(self) -> bool:
        return self.choice in (self.Choice.PAGE, self.Choice.GUIDE)

    @property
    def is_edited(self) -> bool:
        return self.page is not None and self.page.latest_revision_id != self.revision_id

    @property
    def destination(self) -> Page | None:
        """The page that links and redirects should lead to."""
        return self.redirect_to if self.choice in self.CHOICES_WITH_TARGET else self.page

    @property
    def is_added(self) -> bool:
        """Whether the chosen guide has been given the text, which from then on is changed in the page editor."""
        return (
            self.choice == self.Choice.ADD and self.added_to_id is not None and self.added_to_id == self.redirect_to_id
        )

    @property
    def has_draft(self) -> bool:
        return self.is_to_import and self.page is not None and self.page.has_unpublished_changes

    def skip_if_deleted(self) -> None:
        """Do not bring back a page that an editor has deleted, unless they choose to."""
        if self.content_hash and self.page_id is None:
            self.choice = self.Choice.SKIP
            self.notes = ["Skipped, because someone deleted the imported page. You can choose it again in the admin."]

    def share_with_other_imports(self) -> None:
        """Save what became of this address on every import that has it, including this one."""
        OldPage.objects.filter(key=self.key).update(**{name: getattr(self, name) for name in self.SHARED_FIELDS})


class OldFile(OldAddress):
    """A document that an old page links to, or an image that it shows."""

    HIDDEN_CONTENT = "hidden_content"

    site_import = models.ForeignKey(SiteImport, on_delete=models.CASCADE, related_name="files")
    used_on = models.ManyToManyField(OldPage, related_name="files")
    is_image = models.BooleanField(default=False)
    document = models.ForeignKey("wagtaildocs.Document", null=True, on_delete=models.SET_NULL, related_name="+")
    image = models.ForeignKey("wagtailimages.Image", null=True, on_delete=models.SET_NULL, related_name="+")
    # Of the file as it was last read, and as it was when an editor accepted its hidden content.
    sha256 = models.CharField(max_length=64, blank=True)
    accepted_sha256 = models.CharField(max_length=64, blank=True)
    # The host that must be allowed before it can be requested.
    other_host = models.TextField(blank=True)
    # For a download page, the URL and link texts of each file that it may offer.
    file_links = models.JSONField(default=list)

    @property
    def is_imported(self) -> bool:
        return bool(self.document_id or self.image_id)

    @property
    def is_held(self) -> bool:
        return self.error_code == self.HIDDEN_CONTENT
