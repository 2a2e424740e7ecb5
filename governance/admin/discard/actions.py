"""Admin actions that discard a draft, document or meeting."""

from governance.admin.action_views.base import GovernanceAction
from governance.admin.discard.forms import DiscardDraftForm, DiscardForm, DiscardMeetingForm
from governance.corrections.actions import discard

DRAFT = GovernanceAction(
    "Discard draft",
    "Draft discarded: {about}.",
    discard.discard_draft,
    "edition",
    discard.validate_draft,
    form=DiscardDraftForm,
    success_url_name="governance_admin:editions",
)

DOCUMENT = GovernanceAction(
    "Discard document",
    "Document discarded: {about}.",
    discard.discard_document,
    "document",
    discard.validate_document,
    form=DiscardForm,
    success_url_name="governance_admin:editions",
)

MEETING = GovernanceAction(
    "Discard meeting",
    "Meeting discarded: {about}.",
    discard.discard_meeting,
    "meeting",
    discard.validate_meeting,
    form=DiscardMeetingForm,
    success_url_name="governance_admin:meetings",
)

ACTIONS = {"edition": {"discard": DRAFT}, "document": {"discard": DOCUMENT}, "meeting": {"discard": MEETING}}
