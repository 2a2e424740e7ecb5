"""The exceptions to subject access and erasure, and the time limits on personal data.

Every text column of every model is searched, and erasing replaces the name, unless a rule here says otherwise.
A draft of a strategy or plan needs two officers, like the governance tables (`governance.privacy.erasure.governed`).
"""

from collections.abc import Callable, Iterable
from dataclasses import dataclass
from datetime import date
from enum import Enum, auto
from typing import Any

from cms.launch.site_import import stored_copies
from cms.media.documents import delete_held_uploads
from governance.core.ledger.registry import recorded_models
from localoffer.feedback.actions import erase_expired_contacts
from localoffer.imports.actions.plan import purge_old_import_data
from localoffer.models import Comment
from localoffer.models.feedback import UNREAD_FLAGGED, CommentQuerySet
from localoffer.print_packs.selectors import erase_expired_addresses
from localoffer.providers.actions.claims import erase_expired_claims, erase_former_providers
from localoffer.providers.auth import delete_expired_links
from localoffer.providers.photos import delete_unused_photos
from localoffer.reviews.guides.actions import delete_former_owners
from signpost.inputs import pending_uploads


class Action(Enum):
    REPLACE = auto()  # Show the match, and replace the name.
    DELETE = auto()  # Show the match, and delete its row.
    KEEP = auto()  # Show the match, with the reason as advice.
    RESTRICT = auto()  # Say only that the record exists, with the reason as advice.
    HAND_OVER = auto()  # Governance searches it, and two officers erase it.
    REBUILD = auto()  # A copy, which is made again after an erasure.
    SKIP = auto()


@dataclass(frozen=True, slots=True)
class Rule:
    """An exception for the `columns`, which are patterns such as `app.Model.column`. A model's history follows its rule.

    With `when`, the rule applies only to the rows for which that is true.
    """

    action: Action
    columns: str
    reason: str
    when: Callable[[Any], bool] | None = None


def get_readable_comments() -> CommentQuerySet:
    """Leave out the comments that are held for safeguarding, or that a moderator has yet to read."""
    return Comment.objects.in_ordinary_queues().exclude(UNREAD_FLAGGED)


def _all_columns(models: Iterable[Any]) -> str:
    return " ".join(f"{model._meta.label}.*" for model in models)


_ASK_A_MODERATOR = "It may be about someone’s safety, so only a moderator can read it. Ask them to check it."

DEFAULT = Rule(Action.REPLACE, "*", "")
# The first rule that matches applies.
RULES = (
    Rule(
        Action.SKIP,
        "*.token *.password *.secret *hash *sha256 *.digest *.fingerprint *.salt search.CountedForm.* "
        "wagtailcore.APIToken.prefix account.EmailConfirmation.* mfa.* socialaccount.SocialToken.* "
        "socialaccount.SocialApp.*",
        "A token, key or hash holds no words, and must never change.",
    ),
    Rule(
        Action.SKIP,
        "auth.Permission.* contenttypes.* cms.TableVersion.* cms.JobRun.name search.LoadedTable.* *.object_id "
        "*LogEntry.action wagtailcore.Page.path wagtailcore.Collection.path wagtailcore.Locale.* "
        "wagtailcore.ReferenceIndex.* wagtailcore.Comment.contentpath wagtailcore.Comment.position "
        "wagtailadmin.FormState.parent_object_id django_tasks_database.*_path django_tasks_database.*_name "
        "django_tasks_database.*.worker_ids *.byday *.bymonthday",
        "Only code writes these names and numbers.",
    ),
    Rule(
        Action.SKIP, "governance.PendingErasure.* governance.ErasedFile.*", "These last only until their erasure ends."
    ),
    Rule(Action.SKIP, "governance.DecisionState.*", "It holds a status, and sentences that only code writes."),
    Rule(Action.SKIP, "search.Postcode.* search.KnownPlace.*", "These are public lists of places."),
    Rule(Action.SKIP, "sessions.*", "A session is encoded, and is deleted when it expires."),
    Rule(
        Action.REBUILD,
        "wagtailsearch.* search.Note.* wagtailcore.Page.url_path",
        "The search indexes, their queue and pages’ paths follow the text that they come from.",
    ),
    Rule(
        Action.REBUILD,
        "cms.FileText.* cms.KeptFileText.* governance.PackLayout.* wagtailimages.Rendition.*",
        "A file’s text and thumbnails go with the file, and a pack’s layout with the pack.",
    ),
    Rule(Action.REBUILD, "governance.StoredPriority.*", "These go when their words are erased from their snapshot."),
    Rule(Action.RESTRICT, "localoffer.SafeguardingAlert.*", _ASK_A_MODERATOR),
    Rule(
        Action.RESTRICT,
        "localoffer.Comment.*",
        _ASK_A_MODERATOR,
        when=lambda comment: not get_readable_comments().filter(pk=comment.pk).exists(),
    ),
    Rule(
        Action.RESTRICT,
        "governance.ConsultationComment.*",
        _ASK_A_MODERATOR,
        when=lambda comment: comment.status == comment.Status.HELD,
    ),
    Rule(
        Action.HAND_OVER,
        f"{_all_columns(recorded_models())} governance.Ledger* governance.Reviewer.* "
        "governance.ConsultationComment.* governance.SubmittedUpdate.*",
        "A governance record changes only with a receipt in the ledger.",
    ),
    Rule(
        Action.KEEP,
        "cms.User.* account.EmailAddress.* socialaccount.SocialAccount.*",
        "Someone signs in with it. Ask an administrator to rename or delete the account.",
    ),
    Rule(
        Action.KEEP,
        "localoffer.AnnualReport.*",
        "Ask for a correction that withholds earlier versions, in More > Statutory duties > Annual reports.",
    ),
    Rule(
        Action.KEEP,
        "localoffer.Claim.email",
        "Its sender is owed an answer. Ask a moderator to decide it, then search again.",
        when=lambda claim: claim.decided_on is None,
    ),
    Rule(Action.KEEP, "localoffer.Comment.contact", "Its sender is owed an answer. Erase the whole comment instead."),
    Rule(
        Action.DELETE,
        "localoffer.Provider.* localoffer.WebLink.* localoffer.DailyTotal.* localoffer.TermMapping.* "
        "cms.MissingPath.* cms.FormerFilename.* wagtailredirects.* wagtailembeds.* "
        "wagtailadmin.FormState.* taggit.* localoffer.GuideOwner.name localoffer.GuideOwner.email",
        "The row is of no use without the name.",
    ),
    Rule(
        Action.KEEP,
        "*.source *.source_id *.merged_sources localoffer.Source.name *.code localoffer.PatchRow.key "
        "localoffer.SharedContact.key cms.StarterRecord.key search.CrisisContact.slug search.CrisisInstruction.theme "
        "auth.Group.name wagtailcore.Site.hostname",
        "Other records and later imports find it by this key. Ask an editor to replace or delete the record.",
    ),
)

# Files have no default. Each file field, binary column and entry in DATA_DIR needs its reader, or a reason for none.
# The name of a stored file is a text column like any other.
_PICTURE = "A picture cannot be read."
_IMPORTS = "Read by `files.find_imported_files()`, and deleted by erasure."
FILES = {
    "cms.OldPage.compressed_html": "Read by `registry`, and emptied by erasure.",
    "cms.SiteSettings.word_template": "The council’s letterhead.",
    "localoffer.ImportPlan.file": _IMPORTS,
    "wagtailcore.UploadedFile.file": "An unfinished upload, which is deleted after a day.",
    "wagtaildocs.Document.file": "Read by `files.find_library_files()`. An editor replaces it.",
    "wagtailimages.Image.file": _PICTURE,
    "wagtailimages.Rendition.file": _PICTURE,
    "wagtailusers.UserProfile.avatar": _PICTURE,
    "media": "The files of the fields above.",
    "imports": _IMPORTS,
    "pinned": "Read by `files.find_governance_files()`. Two officers erase them.",
    "packs": "Agenda packs, which are built again after each governance erasure.",
    "checkpoints": "Hashes and signatures.",
    "static": "The site’s styles and scripts.",
}

# Each takes today's date, removes what is too old and returns the number. `maintain_listings` runs them nightly.
TIME_LIMITS: dict[str, Callable[[date], int]] = {
    "commenters’ contact details": lambda today: erase_expired_contacts(today=today),
    "print requests’ addresses": lambda today: erase_expired_addresses(today=today),
    "sign-in links": lambda today: delete_expired_links(),
    "decided claims": lambda today: erase_expired_claims(today=today),
    "former providers’ emails": lambda today: erase_former_providers(today=today),
    "former owners of guides": lambda today: delete_former_owners(),
    "unapproved photos": lambda today: delete_unused_photos(),
    "old imports": lambda today: purge_old_import_data(),
    "copies of the old website": lambda today: stored_copies.delete_expired(),
    "unconfirmed uploads": lambda today: pending_uploads.delete_expired() + delete_held_uploads(),
}
