"""The tabs of an edition's page. Each has its own URL, and loads only what it shows."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from governance.audit import versions
from governance.core.redaction.permissions import can_open_files
from governance.decisions.admin import external as external_actions
from governance.documents import corrections, text_diff
from governance.meetings.draft_papers import selectors as draft_papers
from governance.models import Condition, Decision
from governance.overview.editions.admin import people_tab
from governance.overview.editions.admin.facts import EditionFacts
from governance.states import CORRECTABLE, ConditionState
from governance.ui.buttons import registry as action_registry
from signpost.exports.formats import available_formats


@dataclass(frozen=True, slots=True)
class Tab:
    """`sections` are the anchors that open this tab when they follow the page's own URL."""

    label: str
    url_name: str
    get_context: Callable[[EditionFacts], dict[str, Any]]
    sections: tuple[str, ...] = ()


def _overview(facts: EditionFacts) -> dict[str, Any]:
    if facts.is_draft:
        return {}
    if facts.edition.state in CORRECTABLE:
        return {"is_approved": True, "review_actions": facts.get_actions("review")}
    return {"proposal": facts.item or facts.open_submission}


def _text(facts: EditionFacts) -> dict[str, Any]:
    draft = facts.draft
    context: dict[str, Any] = {
        "draft": draft,
        "formats": available_formats(),
        "corrections": corrections.list_corrections(facts.approved_text),
        "may_open_files": draft.pin and can_open_files(draft.pin, facts.request.user),
    }
    waiting = facts.open_submission
    if waiting and waiting.pin:
        context["difference"] = text_diff.since_own_decision(waiting.body, waiting.pin)
    if facts.may_read:
        context["versions"] = versions.list_versions(facts.edition)
        if waiting and waiting.pin:
            settled = Decision.records.confirmed_or_imported()
            context["since_stage_before"] = text_diff.since_stage_before(settled, waiting, waiting.pin)
    return context


def _papers(facts: EditionFacts) -> dict[str, Any]:
    context: dict[str, Any] = {"appendix_count": draft_papers.current_appendices(facts.edition).count()}
    if facts.is_lead:
        context["paper_actions"] = facts.get_actions("papers")
        context["implication_actions"] = facts.get_actions("implication", "review-implications")
    return context


def _decisions(facts: EditionFacts) -> dict[str, Any]:
    """List every decision, including replaced ones. A decision's actions are on its own page."""
    decisions = Decision.records.filter(submission__passage__edition=facts.edition)
    current = Condition.objects.filter(decision__in=decisions.latest_versions())
    conditions = []
    for condition in current.select_related("decision__body", "decision__current", "owner").order_by("due_on", "pk"):
        actions = []
        if condition.state == ConditionState.OPEN:
            actions = action_registry.get_available(
                "condition", condition, facts.by, names=["list", "review", "discharge"]
            )
            if pending := condition.discharge:
                actions += action_registry.get_available("decision", pending, facts.by, names=["correct-record"])
        conditions.append((condition, actions))
    listed = decisions.select_related("body", "confirmation", "replaced_by")
    return {"decisions": listed.order_by("recorded_at", "pk"), "conditions": conditions}


def _more(facts: EditionFacts) -> dict[str, Any]:
    edition = facts.edition
    names = [name for name in action_registry.ACTIONS["edition"] if name not in external_actions.ACTIONS["edition"]]
    actions = action_registry.get_all("edition", edition, facts.by, names=names)
    parts = []
    if facts.submission:
        passage = facts.submission.passage
        parts.append((f"Submission {passage.number}", action_registry.get_available("passage", passage, facts.by)))
    for pin in edition.pins.all():
        parts.append((str(pin), action_registry.get_available("pin", pin, facts.by)))
    return {
        "available": [action for action in actions if not action.blocking_errors],
        "unavailable": [action for action in actions if action.blocking_errors],
        "parts": parts,
    }


TABS = {
    "overview": Tab("Overview", "edition", _overview),
    "text": Tab("Text and versions", "edition-text", _text, ("text", "history")),
    "people": Tab("Co-production", "edition-people", people_tab.get_context, ("workshop", "coproduction")),
    "papers": Tab("Board papers", "edition-papers", _papers, ("implications",)),
    "decisions": Tab("Decisions", "edition-decisions", _decisions, ("decisions", "conditions")),
    "more": Tab("More actions", "edition-more", _more),
}
