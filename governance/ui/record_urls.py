"""Find the admin page that shows a record."""

from django.db.models import Model
from django.urls import reverse

from governance.models import (
    AgendaItem,
    Appendix,
    Body,
    CallIn,
    Condition,
    CoverNote,
    Decision,
    Document,
    Edition,
    Interest,
    Meeting,
    MeetingAction,
    Minutes,
    Paper,
    Passage,
    Pin,
    PlannedDecision,
    PriorApproval,
    Route,
    RouteStage,
    Submission,
    TextCorrection,
    Workshop,
)
from governance.ui.meeting_steps import Step, get_step_url


def get_detail_url(about: Model) -> str:  # noqa: C901 (one case for each page)
    """Return the URL of the admin page that shows `about`, which may be its parent's page."""
    if is_discarded(about):
        return get_record_url(about)
    match about:
        case Decision():
            return reverse("governance_admin:decision", args=[about.pk])
        case Document():
            return reverse("governance_admin:document", args=[about.pk])
        case Edition():
            return reverse("governance_admin:edition", args=[about.pk])
        case PriorApproval():
            return reverse("governance_admin:prior-approval", args=[about.pk])
        case TextCorrection():
            return reverse("governance_admin:correction", args=[about.pk])
        case AgendaItem():
            return get_item_url(about)
        case Meeting():
            return reverse("governance_admin:meeting", args=[about.pk])
        case Minutes():
            return get_step_url(about.meeting, Step.MINUTES)
        case Body():
            return reverse("governance_bodies_modeladmin_inspect", args=[about.pk])
        case Route():
            return reverse("governance_admin:route", args=[about.pk])
    parent = _get_parent(about)
    return get_detail_url(parent) if parent else get_record_url(about)


def is_discarded(about: Model) -> bool:
    if isinstance(about, AgendaItem):
        return about.is_taken_off and about.meeting.is_discarded
    return isinstance(about, Document | Edition | Meeting) and about.is_discarded


def get_record_url(about: Model) -> str:
    """Return the URL of the generic page that shows a record's fields and history."""
    return reverse("governance_admin:record", args=[about._meta.model_name, about.pk])


def _get_parent(about: Model) -> Model | None:
    """Return the record on whose page `about` is shown, or None if it has its own page."""
    match about:
        case Condition() | CallIn():
            return about.decision
        case Passage() | Pin() | Workshop() | Appendix() | CoverNote():
            return about.edition
        case Submission():
            return about.passage
        case Paper() | Interest():
            return about.agenda_item
        case MeetingAction():
            return about.agenda_item or about.body
        case RouteStage():
            return about.route
        case PlannedDecision():
            return about.body
    return None


def get_item_url(item: AgendaItem) -> str:
    """Return the URL of the item's own screen."""
    return f"{reverse('governance_admin:meeting', args=[item.meeting_id])}?item={item.pk}"


def get_correction_url(decision: Decision) -> str:
    return reverse("governance_admin:act", args=["decision", decision.pk, "correct-record"])
