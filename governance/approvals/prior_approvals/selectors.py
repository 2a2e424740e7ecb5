"""Queries for documents that were already in force."""

from django.db.models import Q, QuerySet
from django.utils.text import slugify

from governance.core.files import storage
from governance.core.files.text import read_file_text
from governance.core.ledger import chain
from governance.core.redaction import report_files
from governance.documents.approval_status import BEGUN
from governance.models import Body, Document, Edition, KeptFile, PlanAction, PriorApproval
from governance.plan import selectors as plan_selectors


def find_accepted(edition: Edition | None) -> PriorApproval | None:
    """Return the version that the public reads, unless it does not match the ledger."""
    if edition is None or edition.page_id:
        return None
    approval = edition.prior_approvals.filter(state=PriorApproval.State.ACCEPTED).select_related("file").first()
    return approval if approval and chain.matches_ledger(approval) else None


def find_with_public_file(edition: Edition | None) -> PriorApproval | None:
    approval = find_accepted(edition)
    return approval if approval and is_available(approval.file) else None


def list_editions_with_file() -> frozenset[int]:
    """Return the IDs of the editions whose page offers a file. That page checks it against the ledger."""
    accepted = PriorApproval.objects.filter(state=PriorApproval.State.ACCEPTED).select_related("file")
    return frozenset(
        approval.edition_id for approval in accepted if approval.edition_id and is_available(approval.file)
    )


def is_available(file: KeptFile) -> bool:
    return not report_files.is_withheld(file) and storage.path(file.sha256).exists()


def get_open() -> QuerySet[PriorApproval]:
    """Return the versions that are waiting to be checked or were returned."""
    return PriorApproval.objects.filter(state__in=PriorApproval.OPEN, document__is_discarded=False)


def get_eligible_documents() -> QuerySet[Document]:
    """Return the documents with no edition that has been in force or submitted here."""
    governed = Edition.objects.filter(Q(state__in=BEGUN) | Q(passages__submissions__pin__isnull=False))
    return Document.objects.exclude(pk__in=governed.values("document"))


def list_draft_actions(approval: PriorApproval) -> list[PlanAction]:
    """Return the actions that become public when it is accepted."""
    if approval.draft is None:
        return []
    return list(plan_selectors.actions().filter(priority__year__edition=approval.draft).select_related("priority"))


def list_named_bodies(approval: PriorApproval) -> list[Body]:
    """Return the bodies whose current or former name is in `approved_by`. That is free text, and may name none."""
    text = _fold(approval.approved_by)
    named = []
    for body in Body.objects.all():
        names = [body.name, *body.folded_former_names]
        if any(_fold(name) in text for name in names):
            named.append(body)
    return named


def _fold(name: str) -> str:
    """Ignore case and punctuation. The outer hyphens make only whole words match."""
    return f"-{slugify(name.replace('&', 'and'))}-"


def read_text(approval: PriorApproval) -> str:
    """Return the visible text of its file, or "" if that has been erased or changed."""
    return read_file_text(approval.file) or ""
