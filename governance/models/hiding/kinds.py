"""Every kind of governance record, declared once.

The ledger, redaction, erasure, legal holds, read permissions, the audit trail and their admin views all read `KINDS`.
A system check fails if a model or one of its text columns is missing from it.
"""

from collections.abc import Mapping
from dataclasses import KW_ONLY, dataclass, field
from enum import Enum
from typing import Any

from governance.models import meeting_fields

# Pairs of a kind and the ORM lookup that leads to it.
Lookups = tuple[tuple[str, str], ...]

# Withholding a membership hides the member's name, so that the public sees only the seat.
MEMBERSHIP_KIND = "membership"


class Mutability(Enum):
    APPEND_ONLY = "append-only"  # written once; the database rejects any change
    LEDGERED = "ledgered"  # each change is written to the ledger; never deleted
    DERIVED = "derived"  # worked out from recorded rows, so not in the ledger; only Signpost can write it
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


@dataclass(frozen=True, slots=True)
class Kind:
    """A governance model: its text, its place among the other records, and who may read it."""

    model_name: str
    policy: ModelPolicy = _LEDGERED
    _: KW_ONLY
    # The free-text columns that the public can read. Redacting the whole row redacts these.
    public: tuple[str, ...] = ()
    # The other free-text columns, each with the reason that it needs no redaction.
    never_public: Mapping[str, str] = field(default_factory=dict)
    # Public columns, such as a job title, that unrelated rows often share. See `hidden.shared_labels()`.
    labels: tuple[str, ...] = ()
    # Public columns that only point at another record's text, such as a heading in a draft.
    borrowed: tuple[str, ...] = ()
    # Whether Signpost itself copies its text into snapshots, reports and the next year's plan.
    is_copied: bool = False
    # JSON columns of generated sentences, which may contain a redacted name.
    computed: tuple[str, ...] = ()
    # Its meeting, edition, document or body. Copies of its text are looked for there, and a hold there covers it.
    containers: Lookups = ()
    # The rows that it concerns, replaces or arose from. These also extend the search for copies, and holds.
    depends_on: Lookups = ()
    # Lookups to the bodies that may read it when it is private or redacted, its own first.
    read_by: tuple[str, ...] = ()
    # Lookups to its bodies for a subject access search, where they differ from `read_by`.
    searched_by: tuple[str, ...] = ()
    # Lookups to the access levels that make it private. The most direct comes last, so that its ground is shown.
    private_by: tuple[str, ...] = ()
    # The lookup prefix of a decision that it is as private as, along with the decisions which that one concerns.
    private_with_decision: str | None = None
    # For the content of a document, the lookups to its submissions, and from a decision to it. It is private if it was
    # submitted only in private, unless it was decided on in public before that.
    submissions: str = ""
    decisions: str = ""
    # The columns that stay public when the row is private (section 100C of the Local Government Act 1972).
    public_part: tuple[str, ...] = ()
    # Its word in admin action URLs. A kind that can be redacted defaults to its name; others have no actions without one.
    slug: str = ""

    @property
    def name(self) -> str:
        """The kind as it appears in a reference such as `decision:7`."""
        return self.model_name.lower()

    @property
    def is_redactable(self) -> bool:
        return bool(self.public) or self.name == MEMBERSHIP_KIND


def _prefixed(prefix: str, lookups: tuple[str, ...]) -> tuple[str, ...]:
    return tuple(f"{prefix}__{lookup}" for lookup in lookups)


def _edition_at(lookup: str) -> Lookups:
    return ("edition", lookup), ("document", f"{lookup}__document")


def _plan_of(action: str) -> tuple[str, str]:
    return "document", f"{action}__priority__year__edition__document"


_EDITION_BODIES = ("document__overseen_by", "passages__submissions__body")
_PASSAGE_BODIES = ("passage__submissions__body", "passage__edition__document__overseen_by")
_SUBMISSION_BODIES = _prefixed("submission", _PASSAGE_BODIES)
_ITEM_BODIES = _prefixed("agenda_item", ("meeting__body", *_SUBMISSION_BODIES))
_DECISION_BODIES = _prefixed("decision", ("body", *_SUBMISSION_BODIES))
# Include bodies that decided on it: one that amended the text has no submission while earlier bodies reconsider it.
_PIN_BODIES = (*_prefixed("submissions", ("body", *_PASSAGE_BODIES)), "decisions__body")
_SCRUTINY_BODIES = ("meeting_action__body", "meeting_action__asked_of")
_AT_ITEM: Lookups = (("agendaitem", "agenda_item"),)
_ON_DECISION: Lookups = (("decision", "decision"),)
_ITEM_MEETING: Lookups = (("meeting", "agenda_item__meeting"),)
_DECISION_MEETING: Lookups = (("meeting", "decision__agenda_item__meeting"),)
_REPORT_TEXT = (
    *("title", "author_post", "purpose", "recommendations", "national_context", "local_context", "progress"),
    *("strategy_review", "health_inequalities", "author_name", "author_organisation", "author_contact"),
)


def _of_edition(
    model_name: str, *public: str, edition: str = "edition", containers: Lookups = (), **options: Any
) -> Kind:
    """Declare a kind that belongs to an edition, and shares its readers and its privacy."""
    return Kind(
        model_name,
        public=public,
        containers=(*_edition_at(edition), *containers),
        read_by=_prefixed(edition, _EDITION_BODIES),
        submissions=f"{edition}__passages__submissions",
        **options,
    )


def _of_plan(model_name: str, *public: str, parent: tuple[str, str], year: str, **options: Any) -> Kind:
    """Declare an item of an action plan."""
    return _of_edition(model_name, *public, edition=f"{year}__edition", depends_on=(parent,), is_copied=True, **options)


_DOCUMENTS = (
    Kind(
        "Document",
        public=("title", "summary", "slug"),
        containers=(("document", "pk"),),
        read_by=("overseen_by", "editions__passages__submissions__body"),
        submissions="editions__passages__submissions",
    ),
    Kind(
        "Edition",
        ModelPolicy(Mutability.LEDGERED, publishes=frozenset({"document_id", "state", "effective_on"})),
        public=("title", "source", "excerpt", "slug"),
        containers=(("edition", "pk"), ("document", "document")),
        read_by=_EDITION_BODIES,
        submissions="passages__submissions",
        decisions="submission__passage__edition",
    ),
    _of_edition("Workshop", "venue", "organisations", "shared_priorities", "source"),
    Kind(
        "Passage",
        ModelPolicy(
            Mutability.LEDGERED,
            publishes=frozenset({"edition_id", "number", "stages", "change", "first_stage", "change_agreed_by_id"}),
        ),
        public=("assumption", "change_reason"),
        containers=_edition_at("edition"),
        read_by=("submissions__body", "edition__document__overseen_by"),
        submissions="submissions",
        decisions="submission__passage",
    ),
    Kind(
        "Submission",
        ModelPolicy(Mutability.LEDGERED, publishes=frozenset({"passage_id", "stage", "body_id", "pin_id", "access"})),
        never_public=dict.fromkeys(("closed_reason", "public_title", "recommendation"), "read from its agenda item"),
        containers=_edition_at("passage__edition"),
        read_by=("body", *_PASSAGE_BODIES),
        private_by=("access",),
        public_part=("public_title",),
        slug="submission",
    ),
    Kind(
        "Pin",
        ModelPolicy(Mutability.APPEND_ONLY, by_digest=frozenset({"content", "html", "manifest"})),
        public=("title", "html"),
        never_public=dict.fromkeys(("content", "manifest"), "published only while nothing in the snapshot is redacted"),
        containers=_edition_at("edition"),
        read_by=_PIN_BODIES,
        searched_by=_prefixed("edition", _EDITION_BODIES),
        submissions="submissions",
        decisions="pin",
    ),
    Kind(
        "PriorApproval",
        public=("title", "approved_by"),
        never_public=dict.fromkeys(("reason", "closing_reason"), "for the two officers"),
        borrowed=("approved_by",),
        containers=(("edition", "edition"), ("document", "document")),
        read_by=("document__overseen_by",),
    ),
    Kind("PinAuthor", _APPEND_ONLY, searched_by=_prefixed("pin__edition", _EDITION_BODIES)),
    Kind(
        "PinnedFile",
        _APPEND_ONLY,
        public=("name",),
        containers=_edition_at("pin__edition"),
        read_by=_prefixed("pin", _PIN_BODIES),
        searched_by=_prefixed("pin__edition", _EDITION_BODIES),
        submissions="pin__submissions",
        decisions="pin__files",
        slug="pinned-file",
    ),
    _of_edition(
        "TextCorrection",
        edition="pin__edition",
        policy=ModelPolicy(Mutability.LEDGERED, publishes=frozenset({"pin_id", "state", "checked_on"})),
        never_public=dict.fromkeys(("reason", "return_reason"), "the public reads the date and what changed"),
        slug="text-correction",
    ),
    _of_edition("Implication", "text", "none_needed_because", "signed_off_by_post"),
    _of_edition(
        "CoverNote",
        "background",
        "contact",
        policy=ModelPolicy(Mutability.LEDGERED, by_digest=frozenset({"background", "contact"})),
    ),
    _of_edition("Appendix", "title", private_by=("access",)),
)

_MEETINGS = (
    Kind(
        "Meeting",
        ModelPolicy(Mutability.LEDGERED, by_digest=frozenset(meeting_fields.ENTRY_FIELDS)),
        public=(*meeting_fields.DETAIL_FIELDS, "source", "short_notice_reason"),
        containers=(("meeting", "pk"),),
        depends_on=(("meeting", "continued_as"),),
        read_by=("body",),
    ),
    Kind(
        "AgendaItem",
        # The note stays out of the ledger export even if its item is later made public.
        ModelPolicy(Mutability.LEDGERED, by_digest=frozenset({"exempt_note"})),
        never_public={"exempt_note": "left out of the minutes"},
        public=(
            *("title", "presented_by", "recommendation", "urgent_reason", "closed_reason", "exclusion_resolution"),
            *("public_title", "public_summary"),
        ),
        containers=(("meeting", "meeting"), *_edition_at("submission__passage__edition")),
        depends_on=(("decision", "work_item__decision"), ("agendaitem", "work_item__arose_from")),
        read_by=("meeting__body", *_SUBMISSION_BODIES),
        private_by=("access",),
        public_part=("public_title", "public_summary", "exclusion_resolution"),
        slug="item",
    ),
    Kind(
        "Attendance",
        ModelPolicy(Mutability.LEDGERED, erased_whole=True, outlasting=frozenset({"meeting_id"})),
        searched_by=("meeting__body",),
    ),
    Kind("Apology", ModelPolicy(Mutability.LEDGERED, erased_whole=True), searched_by=("meeting__body",)),
    Kind(
        "Interest",
        public=("nature", "dispensation"),
        containers=_ITEM_MEETING,
        depends_on=_AT_ITEM,
        read_by=_ITEM_BODIES,
        private_by=("agenda_item__access",),
    ),
    Kind(
        "Paper",
        ModelPolicy(
            Mutability.LEDGERED, publishes=frozenset({"meeting_id", "pin_id", "file_id", "access", "published_at"})
        ),
        public=("title", "late_reason"),
        containers=(("meeting", "meeting"), *_edition_at("pin__edition")),
        depends_on=_AT_ITEM,
        read_by=("meeting__body", *_ITEM_BODIES),
        private_by=("agenda_item__access", "access"),
    ),
    Kind(
        "KeptFile",
        _APPEND_ONLY,
        public=("name",),
        read_by=(
            *_prefixed("papers", ("meeting__body", *_ITEM_BODIES)),
            *_prefixed("responses", _SCRUTINY_BODIES),
            "prior_approvals__document__overseen_by",
            *_prefixed("appendices__edition", _EDITION_BODIES),
        ),
        private_by=(
            "responses__meeting_action__agenda_item__access",
            "papers__agenda_item__access",
            "papers__access",
            "appendices__access",
        ),
        submissions="appendices__edition__passages__submissions",
        slug="file",
    ),
    Kind("Minutes", public=("text", "correction"), containers=(("meeting", "meeting"),), read_by=("meeting__body",)),
    Kind(
        "BoardReport",
        # A report may become the paper for an exempt item, so its text stays out of the ledger export.
        ModelPolicy(Mutability.LEDGERED, by_digest=frozenset(_REPORT_TEXT)),
        public=_REPORT_TEXT,
        labels=_REPORT_TEXT,
        containers=(("boardreport", "pk"),),
        read_by=("body",),
    ),
    Kind(
        "ReportParagraph",
        ModelPolicy(Mutability.LEDGERED, by_digest=frozenset({"text"})),
        public=("text",),
        containers=(("boardreport", "report"),),
        read_by=("report__body",),
    ),
    Kind(
        "WorkItem",
        never_public={"title": "read from its agenda item", "note": "for the clerk"},
        containers=(*_ITEM_MEETING, ("meeting", "arose_from__meeting")),
        depends_on=(*_ON_DECISION, ("agendaitem", "arose_from"), *_AT_ITEM),
        read_by=("body", *_prefixed("arose_from", ("meeting__body", *_SUBMISSION_BODIES))),
        private_by=("arose_from__access", "decision__access", "agenda_item__access"),
        slug="work",
    ),
    Kind(
        "MeetingAction",
        public=("text", "answer", "progress", "owner_title"),
        containers=(*_ITEM_MEETING, ("body", "body"), _plan_of("scrutiny__plan_action")),
        depends_on=_AT_ITEM,
        read_by=("body", "asked_of", *_ITEM_BODIES),
        private_by=("agenda_item__access",),
        slug="action",
    ),
    Kind(
        "ScrutinyDetail",
        read_by=_SCRUTINY_BODIES,
        private_by=("meeting_action__agenda_item__access",),
    ),
    Kind(
        "ResponseAttachment",
        containers=(("meeting", "meeting_action__agenda_item__meeting"), ("body", "meeting_action__body")),
        depends_on=(("meetingaction", "meeting_action"), ("agendaitem", "meeting_action__agenda_item")),
        read_by=_SCRUTINY_BODIES,
        private_by=("meeting_action__agenda_item__access",),
    ),
)

_DECISIONS = (
    Kind(
        "Decision",
        _APPEND_ONLY,
        public=(
            *("title", "wording", "reasons", "alternatives", "shortfall_reason", "conflicts", "dispensations"),
            *("closed_reason", "public_title", "public_wording", "authority", "urgency_agreed_by", "source"),
            "unchanged_reason",
        ),
        computed=("quorum",),
        containers=(*_ITEM_MEETING, *_edition_at("submission__passage__edition")),
        depends_on=(("decision", "concerns"), ("decision", "replaces"), *_AT_ITEM),
        read_by=("body", *_SUBMISSION_BODIES, *_ITEM_BODIES, *_prefixed("concerns", ("body", *_SUBMISSION_BODIES))),
        # A re-recorded decision is as private as its replacement and the replacement's submission.
        private_by=("replaced_by__submission__access", "replaced_by__access"),
        private_with_decision="",
        public_part=("public_title", "public_wording"),
    ),
    Kind("Confirmation", _APPEND_ONLY, containers=_DECISION_MEETING, depends_on=_ON_DECISION, read_by=_DECISION_BODIES),
    Kind("ConfirmationLink", ModelPolicy(Mutability.LEDGERED, erased_whole=True), searched_by=("decision__body",)),
    Kind(
        "DecisionQuery",
        ModelPolicy(Mutability.LEDGERED, by_digest=frozenset({"text", "reply"})),
        never_public=dict.fromkeys(("text", "reply"), "between the chair and the clerk"),
        containers=_DECISION_MEETING,
        depends_on=_ON_DECISION,
        read_by=_DECISION_BODIES,
        private_with_decision="decision__",
        slug="decision-query",
    ),
    Kind("DateCorrection", _APPEND_ONLY, searched_by=("decision__body",)),
    Kind("DecisionNotice", _APPEND_ONLY, searched_by=("decision__body",)),
    Kind("Opening", _APPEND_ONLY, searched_by=("decision__body",)),
    Kind(
        "Condition",
        public=("text", "evidence", "owner_title"),
        containers=_DECISION_MEETING,
        depends_on=_ON_DECISION,
        read_by=_DECISION_BODIES,
        private_by=("decision__replaced_by__submission__access", "decision__replaced_by__access"),
        private_with_decision="decision__",
    ),
    Kind(
        "CallIn",
        public=("grounds", "answer"),
        containers=_DECISION_MEETING,
        depends_on=_ON_DECISION,
        read_by=_DECISION_BODIES,
        private_with_decision="decision__",
        slug="call-in",
    ),
    Kind(
        "PlannedDecision",
        public=("title", "about", "urgency_reason", "urgency_agreed_by", "private_reason", "consulted", "contact"),
        containers=(("document", "document"), *_DECISION_MEETING),
        depends_on=_ON_DECISION,
        read_by=("body",),
        slug="plan",
    ),
    *(
        Kind(
            name,
            _APPEND_ONLY,
            never_public={"reason": "the public reads only that there was an override"},
            depends_on=_AT_ITEM,
            read_by=_ITEM_BODIES,
            private_by=("agenda_item__access",),
        )
        for name in ("Override", "OverrideProposal")
    ),
)

_MEMBERS = (
    Kind(
        "Person",
        ModelPolicy(Mutability.LEDGERED, salted=frozenset({"name", "organisation", "email", "user_id"})),
        never_public={
            "name": "redacted through each membership",
            "organisation": "for officers",
            "email": "for officers",
        },
        read_by=("memberships__body", "appointments__body"),
        slug="person",
    ),
    Kind(
        "Body",
        public=("about", "how_to_attend", "clerk_contact"),
        never_public=dict.fromkeys(("name", "slug"), "the name of a committee, which its clerk can change"),
        read_by=("pk",),
    ),
    Kind("Terms", public=("clause",), read_by=("body",)),
    Kind("Appointment", searched_by=("body",), slug="appointment"),
    Kind(
        "Membership",
        never_public={"post_title": "replaced by the seat when the membership is redacted"},
        read_by=("person__memberships__body", "person__appointments__body"),
    ),
    Kind(
        "Route",
        never_public={"name": "for officers", "assumption": "read from the approval round, which has a copy"},
        searched_by=("stages__body",),
    ),
    Kind("RouteStage", searched_by=("body",), slug="route-stage"),
    Kind("ImplicationType", never_public={"name": "a category"}),
)

_RISK_DETAILS = ("description", "mitigation", "likelihood", "impact", "carried_score", "owner_id", "action_id")

_DELIVERY = (
    _of_edition("PlanYear", "summary", "title", "revision_reason", is_copied=True),
    _of_plan("Ambition", "text", parent=("planyear", "year"), year="year"),
    _of_plan(
        "Priority",
        "title",
        "description",
        "origin",
        parent=("planyear", "year"),
        year="year",
        never_public={"strategy_section": "a hash"},
    ),
    _of_plan(
        "PlanAction",
        "title",
        "description",
        "owner_title",
        "organisation",
        "success_measure",
        "own_reference",
        parent=("priority", "priority"),
        year="priority__year",
        labels=("owner_title", "organisation", "own_reference"),
    ),
    _of_plan(
        "PlanAmendment", "reason", parent=("planaction", "action"), year="action__priority__year", policy=_APPEND_ONLY
    ),
    _of_plan("ReportingRound", "name", parent=("planyear", "year"), year="year", labels=("name",)),
    Kind(
        "SubmittedUpdate",
        # Information officers can open the record's page, so it shows only a digest of the note.
        ModelPolicy(Mutability.FREE, by_digest=frozenset({"private_note"})),
        never_public=dict.fromkeys(("text", "private_note", "return_reason"), "the public reads the published copy"),
        containers=_edition_at("year__edition"),
        depends_on=(
            ("planaction", "action"),
            ("risk", "risk"),
            ("reportinground", "round"),
            ("progressupdate", "published_as"),
        ),
        read_by=("year__edition__document__overseen_by",),
        slug="submitted-update",
    ),
    _of_plan("Milestone", "title", parent=("planaction", "action"), year="action__priority__year"),
    _of_plan("ProgressUpdate", "text", parent=("planaction", "action"), year="action__priority__year"),
    _of_plan("Measure", parent=("priority", "priority"), year="priority__year"),
    Kind("RoundFigures", ModelPolicy(Mutability.APPEND_ONLY, salted=frozenset({"figures"}))),
    Kind(
        "Risk",
        # Anyone in governance can read or export the ledger, and a plain digest of a score could be guessed.
        ModelPolicy(Mutability.LEDGERED, salted=frozenset(_RISK_DETAILS)),
        never_public=dict.fromkeys(("description", "mitigation"), "for the plan’s officers and board"),
        containers=_edition_at("year__edition"),
        depends_on=(("risk", "carried_from"),),
        read_by=("year__edition__document__overseen_by",),
        slug="risk",
    ),
    Kind("RoundRisks", ModelPolicy(Mutability.APPEND_ONLY, salted=frozenset({"scores"}))),
    Kind("Outturn", ModelPolicy(Mutability.APPEND_ONLY, salted=frozenset({"figures"}))),
    Kind(
        "Indicator",
        public=("title", "definition", "source", "caveats", "slug"),
        never_public={"import_column": "a column name, for officers"},
        labels=("definition", "source", "caveats"),
        is_copied=True,
        containers=(("indicator", "pk"),),
        read_by=_prefixed("measures__priority__year__edition", _EDITION_BODIES),
    ),
    _of_edition("Finding", "title", "detail", is_copied=True),
    Kind("FindingIndicator"),
    _of_edition("Judgement", "reasons", "criterion_title", borrowed=("criterion_title",), is_copied=True),
    Kind("InspectionCriterion", public=("title",), slug="inspection-criterion"),
    Kind("NationalDocument", public=("title", "publisher"), labels=("publisher",), slug="national-document"),
    Kind("Citation"),
)

_PARTICIPATION = (
    _of_edition("Consultation", "title", "introduction", "results"),
    # The public's own text, which they can withdraw. Moderation is recorded against the consultation.
    Kind(
        "ConsultationComment",
        # The token is the key to the writer's private link, so the record's page shows only its digest.
        ModelPolicy(Mutability.FREE, by_digest=frozenset({"token"})),
        public=("public_text",),
        never_public={"text": "the public reads only the approved version"},
        containers=_edition_at("consultation__edition"),
        depends_on=(("consultation", "consultation"), ("reviewer", "reviewer")),
        read_by=_prefixed("consultation__edition", _EDITION_BODIES),
    ),
    Kind(
        "Reviewer",
        ModelPolicy(Mutability.FREE, by_digest=frozenset({"token"})),
        never_public=dict.fromkeys(("name", "email"), "for the lead officer"),
        containers=_edition_at("consultation__edition"),
        depends_on=(("consultation", "consultation"),),
        read_by=_prefixed("consultation__edition", _EDITION_BODIES),
        slug="reviewer",
    ),
    Kind("StakeholderGroup", never_public={"name": "a category, which an officer can rename"}),
    _of_edition("Engagement", "summary"),
    _of_edition(
        "FeedbackTheme",
        "title",
        "you_said",
        "response",
        "section",
        borrowed=("section",),
        containers=(_plan_of("action"),),
    ),
    Kind("ThemeSource"),
    _of_edition("EngagementGap", "reason"),
)

_INFORMATION_GOVERNANCE = (
    Kind("Withholding", never_public={"note": "for the monitoring officer"}, slug="withholding"),
    Kind(
        "Rectification",
        _APPEND_ONLY,
        public=("note",),
        containers=(("meeting", "meeting"), *_DECISION_MEETING, *_edition_at("decision__submission__passage__edition")),
        depends_on=_ON_DECISION,
        read_by=("body", *_DECISION_BODIES),
        private_with_decision="decision__",
    ),
    Kind("ErasureRequest", never_public=dict.fromkeys(("reason", "answer"), "for the two officers"), slug="erasure"),
    Kind("Erasure", _APPEND_ONLY),
    Kind("LegalHold", never_public={"reason": "for officers"}, slug="hold"),
    Kind(
        "RetentionRule",
        never_public={"name": "a class of record", "authority": "a law or a schedule"},
        slug="retention-rule",
    ),
)

# The categories by which the audit trail is filtered, each with its label.
KINDS_BY_CATEGORY: dict[str, tuple[str, tuple[Kind, ...]]] = {
    "documents": ("Strategies and plans", _DOCUMENTS),
    "meetings": ("Meetings and papers", _MEETINGS),
    "decisions": ("Decisions", _DECISIONS),
    "members": ("Committees and members", _MEMBERS),
    "delivery": ("Action plan and evidence", _DELIVERY),
    "participation": ("Consultation and co-production", _PARTICIPATION),
    "information-governance": ("Information governance", _INFORMATION_GOVERNANCE),
}

_WITHOUT_ENTRIES = (
    Kind("LedgerEntry", _APPEND_ONLY),
    Kind("LedgerPayload", _APPEND_ONLY),
    Kind("DecisionState", ModelPolicy(Mutability.DERIVED)),
    # Bulk data: each import or edit is recorded against the indicator.
    Kind(
        "Reading",
        _FREE,
        never_public=dict.fromkeys(
            ("area_code", "area_name", "dfe_code", "region_code", "release", "symbol", "footnotes"),
            "the label of a statistic",
        ),
    ),
    # Anonymous answers with no text, which are only ever counted.
    Kind("ConsultationResponse", _FREE),
    # The keys of private links. Sending them is recorded against the round.
    Kind("ReportingLink", ModelPolicy(Mutability.FREE, by_digest=frozenset({"token"}))),
    # Only stops an email from being sent twice.
    Kind("ConfirmationRequest", _FREE),
    # Each lasts only until an erasure is finished.
    Kind("PendingErasure", _FREE),
    Kind("ErasedFile", _FREE, never_public={"path": "for the worker"}),
    # Links only. A clerk's choice is recorded against the paper.
    Kind("PaperSource", _FREE),
    # Copies of a snapshot's words, which erasing those words deletes.
    Kind(
        "StoredPriority", _FREE, never_public=dict.fromkeys(("title", "text"), "shown only while its snapshot has it")
    ),
    # Page counts only.
    Kind("PackLayout", _FREE, never_public={"volume": "a code"}),
    # A Wagtail workflow task, recreated whenever it is missing.
    Kind("BoardStageTask", _FREE, never_public={"name": "for editors"}),
)

KINDS: dict[str, Kind] = {
    kind.name: kind for _, kinds in (*KINDS_BY_CATEGORY.values(), ("", _WITHOUT_ENTRIES)) for kind in kinds
}
