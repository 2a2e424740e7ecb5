"""The categories by which the audit trail is filtered. Each covers several models."""

from typing import NamedTuple


class Category(NamedTuple):
    label: str
    model_names: tuple[str, ...]


def _category(label: str, model_names: str) -> Category:
    return Category(label, tuple(model_names.split()))


CATEGORIES = {
    "documents": _category(
        "Strategies and plans",
        "document edition workshop passage submission pin pinauthor pinnedfile implication",
    ),
    "meetings": _category(
        "Meetings and papers",
        "meeting agendaitem attendance interest paper keptfile minutes boardreport workitem meetingaction scrutinydetail",
    ),
    "decisions": _category(
        "Decisions",
        "decision confirmation confirmationlink decisionnotice opening condition callin planneddecision "
        "override overrideproposal",
    ),
    "members": _category(
        "Committees and members",
        "person body terms appointment membership route routestage implicationtype",
    ),
    "delivery": _category(
        "Action plan and evidence",
        "planyear ambition priority planaction milestone progressupdate measure indicator "
        "finding findingindicator judgement inspectioncriterion nationaldocument citation",
    ),
    "participation": _category(
        "Consultation and co-production",
        "consultation stakeholdergroup engagement feedbacktheme themesource engagementgap",
    ),
    "information-governance": _category(
        "Information governance",
        "withholding rectification erasurerequest erasure legalhold retentionrule",
    ),
}
