"""Governance models.

Imports run one way: files, bodies, documents, snapshots, submissions, meetings, decisions, then the models that
depend on them. The ledger models depend on none of these.
"""

# ruff: noqa: F401  # other code imports the models from here

from governance.models.bodies import COUNCIL_WIDE, Appointment, Body, LegalKind, Membership, Person, Post, Seat, Terms
from governance.models.conditions import CallIn, Condition
from governance.models.coproduction.consultations import (
    Consultation,
    ConsultationComment,
    ConsultationResponse,
    Respondent,
    Reviewer,
)
from governance.models.coproduction.engagement import (
    Engagement,
    EngagementGap,
    FeedbackTheme,
    StakeholderGroup,
    ThemeSource,
)
from governance.models.coproduction.workshops import Workshop
from governance.models.data_protection import (
    ErasedFile,
    Erasure,
    ErasureRequest,
    LegalHold,
    PendingErasure,
    Rectification,
)
from governance.models.decisions.confirmations import (
    Confirmation,
    ConfirmationLink,
    ConfirmationRequest,
    DecisionNotice,
    DecisionQuery,
    Opening,
)
from governance.models.decisions.decision import DateCorrection, Decision, DecisionState
from governance.models.decisions.overrides import Override, OverrideProposal
from governance.models.delivery.evidence import (
    Citation,
    Finding,
    FindingIndicator,
    InspectionCriterion,
    Judgement,
    NationalDocument,
)
from governance.models.delivery.indicators import Indicator, Reading
from governance.models.delivery.plan import (
    Ambition,
    Measure,
    Milestone,
    Outturn,
    PlanAction,
    PlanAmendment,
    PlanYear,
    Priority,
    ProgressUpdate,
)
from governance.models.delivery.reports import BoardReport, ReportParagraph
from governance.models.delivery.risks import Risk, RoundRisks
from governance.models.delivery.rounds import ReportingRound, RoundFigures
from governance.models.delivery.scrutiny import ResponseAttachment, ScrutinyDetail
from governance.models.delivery.submitted_updates import ReportingLink, SubmittedUpdate
from governance.models.documents import Document, Edition, Passage, PriorApproval, Route, RouteStage
from governance.models.files import KeptFile
from governance.models.ledger import LedgerEntry, LedgerPayload
from governance.models.meetings import AgendaItem, Apology, Attendance, Interest, Meeting, Minutes, PackLayout, Paper
from governance.models.paper_sources import PaperSource
from governance.models.snapshots import Pin, PinAuthor, PinnedFile, StoredPriority, TextCorrection
from governance.models.submissions import CLOSED, OPEN_STATES, Access, Appendix, Basis, CoverNote, Submission
from governance.models.withholding import RetentionRule, Withholding
from governance.models.work_programme import Implication, ImplicationType, MeetingAction, PlannedDecision, WorkItem
from governance.models.workflow import BoardStageTask
