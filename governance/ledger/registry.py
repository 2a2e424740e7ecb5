"""The mutability policy of every governance model.

`ledger/triggers.py` and `ledger/chain.py` read this table. The tests fail if a model is missing from it.
"""

from dataclasses import dataclass
from enum import Enum

from django.apps import apps
from django.db.models import Model


class Mutability(Enum):
    APPEND_ONLY = "append-only"  # written once; the database rejects any change
    LEDGERED = "ledgered"  # each change is written to the ledger; never deleted
    FREE = "free"  # not part of the audit trail; nothing in it depends on these rows


@dataclass(frozen=True, slots=True)
class ModelPolicy:
    """A model's mutability, and how its rows are serialized in the ledger."""

    kept: Mutability
    # Long text fields, which the ledger stores only as a SHA-256 digest.
    by_digest: frozenset[str] = frozenset()
    # The columns that affect publication. Empty means all.
    publishes: frozenset[str] = frozenset()
    # Whether the row is only a fact about a person, so that erasure deletes it and leaves just the receipt.
    erased_whole: bool = False
    # The columns of such a row that identify nobody, and stay in the ledger after erasure.
    outlasting: frozenset[str] = frozenset()
    # Personal data, which the ledger stores only as a digest keyed with the row's salt. Erasure replaces the salt.
    salted: frozenset[str] = frozenset()


_APPEND_ONLY = ModelPolicy(Mutability.APPEND_ONLY)
_LEDGERED = ModelPolicy(Mutability.LEDGERED)
_FREE = ModelPolicy(Mutability.FREE)

POLICIES: dict[str, ModelPolicy] = {
    "LedgerEntry": _APPEND_ONLY,
    "LedgerPayload": _APPEND_ONLY,
    "Pin": ModelPolicy(Mutability.APPEND_ONLY, by_digest=frozenset({"content", "html", "manifest"})),
    "PinAuthor": _APPEND_ONLY,
    "PinnedFile": _APPEND_ONLY,
    "Decision": _APPEND_ONLY,
    "Confirmation": _APPEND_ONLY,
    "DecisionNotice": _APPEND_ONLY,
    "Opening": _APPEND_ONLY,
    "Override": _APPEND_ONLY,
    "OverrideProposal": _APPEND_ONLY,
    "Rectification": _APPEND_ONLY,
    "KeptFile": _APPEND_ONLY,
    "Erasure": _APPEND_ONLY,
    "Person": ModelPolicy(Mutability.LEDGERED, salted=frozenset({"name", "organisation", "user_id"})),
    "Body": _LEDGERED,
    "Terms": _LEDGERED,
    "Appointment": _LEDGERED,
    "Membership": _LEDGERED,
    # An approval round stores its own copy of the route.
    "Route": _LEDGERED,
    "RouteStage": _LEDGERED,
    "Workshop": _LEDGERED,
    "Document": _LEDGERED,
    "Edition": ModelPolicy(Mutability.LEDGERED, publishes=frozenset({"document_id", "state", "effective_on"})),
    "Passage": ModelPolicy(
        Mutability.LEDGERED,
        publishes=frozenset({"edition_id", "number", "stages", "change", "first_stage", "change_agreed_by_id"}),
    ),
    "Submission": ModelPolicy(
        Mutability.LEDGERED, publishes=frozenset({"passage_id", "stage", "body_id", "pin_id", "access"})
    ),
    "Meeting": _LEDGERED,
    "Attendance": ModelPolicy(Mutability.LEDGERED, erased_whole=True, outlasting=frozenset({"meeting_id"})),
    "AgendaItem": _LEDGERED,
    "Interest": _LEDGERED,
    "Paper": ModelPolicy(
        Mutability.LEDGERED, publishes=frozenset({"meeting_id", "pin_id", "file_id", "access", "published_at"})
    ),
    "Minutes": _LEDGERED,
    # A report may become the paper for an exempt item, so its text stays out of the ledger export.
    "BoardReport": ModelPolicy(
        Mutability.LEDGERED,
        by_digest=frozenset(
            {
                "title",
                "author_post",
                "purpose",
                "recommendations",
                "national_context",
                "local_context",
                "progress",
                "strategy_review",
                "health_inequalities",
            }
        ),
    ),
    "Condition": _LEDGERED,
    "Consultation": _LEDGERED,
    # The public's own text, which they can withdraw. Moderation is recorded against the consultation.
    "ConsultationComment": _FREE,
    "CallIn": _LEDGERED,
    "ConfirmationLink": ModelPolicy(Mutability.LEDGERED, erased_whole=True),
    "WorkItem": _LEDGERED,
    "Citation": _LEDGERED,
    "Finding": _LEDGERED,
    "FindingIndicator": _LEDGERED,
    "InspectionCriterion": _LEDGERED,
    "Judgement": _LEDGERED,
    "NationalDocument": _LEDGERED,
    "ScrutinyDetail": _LEDGERED,
    "MeetingAction": _LEDGERED,
    "PlannedDecision": _LEDGERED,
    "PlanYear": _LEDGERED,
    "Ambition": _LEDGERED,
    "Priority": _LEDGERED,
    "PlanAction": _LEDGERED,
    "Milestone": _LEDGERED,
    "ProgressUpdate": _LEDGERED,
    "Measure": _LEDGERED,
    "Implication": _LEDGERED,
    "ImplicationType": _LEDGERED,
    "StakeholderGroup": _LEDGERED,
    "Engagement": _LEDGERED,
    "FeedbackTheme": _LEDGERED,
    "ThemeSource": _LEDGERED,
    "EngagementGap": _LEDGERED,
    "Withholding": _LEDGERED,
    "ErasureRequest": _LEDGERED,
    "LegalHold": _LEDGERED,
    "RetentionRule": _LEDGERED,
    "Indicator": _LEDGERED,
    # Bulk data: each import or edit is recorded against the indicator.
    "Reading": _FREE,
    # A Wagtail workflow task, recreated whenever it is missing.
    "BoardStageTask": _FREE,
}

# The ledger's own models have no ledger entries.
_LEDGER_MODELS = frozenset({"LedgerEntry", "LedgerPayload"})


def get_model(name: str) -> type[Model]:
    return apps.get_model("governance", name)


def get_policy(model: type[Model]) -> ModelPolicy:
    """Return the policy for `model`. Raise KeyError if it is not registered."""
    return POLICIES[model.__name__]


def recorded_models() -> list[type[Model]]:
    """Return the models whose rows and changes are all written to the ledger."""
    return [
        get_model(name)
        for name, policy in POLICIES.items()
        if policy.kept is not Mutability.FREE and name not in _LEDGER_MODELS
    ]


def append_only_models() -> list[type[Model]]:
    """Return the models with append-only tables: the write-once models and the history models."""
    written_once = [get_model(name) for name, policy in POLICIES.items() if policy.kept is Mutability.APPEND_ONLY]
    histories = [history.model for name in POLICIES if (history := getattr(get_model(name), "history", None))]
    return written_once + histories


def write_once_models() -> list[type[Model]]:
    """Return the write-once models that need a declared actor. `LedgerEntry` has its own actor check."""
    return [
        get_model(name)
        for name, policy in POLICIES.items()
        if policy.kept is Mutability.APPEND_ONLY and name != "LedgerEntry"
    ]


def mutable_models() -> list[type[Model]]:
    """Return the models whose rows need a declared actor to be inserted or updated, and cannot be deleted."""
    return [get_model(name) for name, policy in POLICIES.items() if policy.kept is Mutability.LEDGERED]
