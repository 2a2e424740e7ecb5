"""An edition's page, with its next step and the reader's own buttons, and the list of a document's editions."""

from collections.abc import Sequence
from dataclasses import dataclass, replace

from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.template.defaultfilters import pluralize
from django.urls import reverse
from django.utils import timezone
from wagtail.models import Page

from governance.coproduction.selectors import public_editions
from governance.core.ledger import visibility
from governance.core.permissions import cache_lookups
from governance.decisions import sign_off
from governance.decisions.actions import confirm
from governance.decisions.conditions.admin import presenters as condition_presenters
from governance.documents import amendments, routes
from governance.documents.actions.editions import get_page_models
from governance.documents.admin.views import get_crumb, get_edition
from governance.documents.drafting.actions import get_index_page
from governance.documents.drafting.permissions import get_led_bodies, get_readable_documents, is_editor, writes_for_lead
from governance.documents.drafting.selectors import get_leads, is_open_to_editors
from governance.models import Condition, Decision, Document, Edition, PriorApproval, Submission
from governance.overview.editions.admin.facts import EditionFacts, list_route_steps
from governance.overview.editions.admin.progress import get_draft_url
from governance.overview.editions.admin.tabs import TABS
from governance.overview.editions.admin.task_list import DraftTask, find_due_task, list_reader_tasks
from governance.overview.next_steps import editions
from governance.overview.next_steps.edition_step import EditionStep, link
from governance.overview.next_steps.jobs import Job
from governance.states import CORRECTABLE, EditionState
from governance.ui.base import AvailableAction, get_blocking_errors, get_current_person, read_only_view, render_admin
from governance.ui.buttons import registry as action_registry
from signpost.dates import format_date


@read_only_view
def document(request: HttpRequest, pk: int) -> HttpResponse:
    """List a document's editions, newest first."""
    document = get_object_or_404(Document.objects.select_related("overseen_by"), pk=pk)
    return render_admin(
        request,
        "governance/admin/overview/editions/document.html",
        str(document),
        get_crumb(),
        document=document,
        editions=document.editions.order_by("-pk"),
        approvals=document.prior_approvals.filter(state__in=PriorApproval.OPEN),
        has_public_page=visibility.public_documents().contains(document),
        can_start=_can_start_edition(request, document),
        available_actions=action_registry.get_available(
            "document", document, get_current_person(request), names=["edit"]
        ),
    )


def _can_start_edition(request: HttpRequest, document: Document) -> bool:
    user = request.user
    if not get_readable_documents(user).contains(document):
        return False
    if get_led_bodies(user).contains(document.overseen_by):
        return True
    return document.kind in get_page_models() and is_editor(user, get_index_page())


def continue_to_submit(request: HttpRequest, page: Page) -> HttpResponse | None:
    """Open the draft's task list, or the form that sends its changes, after "Save and continue" (an `after_edit_page` hook)."""
    edition = Edition.objects.filter(page_id=page.pk).first() if "continue-to-submit" in request.POST else None
    if edition and is_open_to_editors(edition) and writes_for_lead(request.user, edition):
        return redirect("drafts:progress", edition.pk)
    if edition and (decision := amendments.find_decision_awaiting_changes(edition)):
        return redirect("governance_admin:decision-changes", decision.pk)
    if edition and edition.state in CORRECTABLE:
        return redirect("governance_admin:edition-correct", edition.pk)
    return redirect(get_draft_url(edition, request.user)) if edition else None


def get_parallel_warnings(edition: Edition) -> list[str]:
    if edition.state != EditionState.DRAFTING:
        return []
    return [
        f"Another draft, “{other}”, is already awaiting approval. Check that you need both before you submit this one."
        for other in routes.others_awaiting_approval(edition)
    ]


@read_only_view
@cache_lookups()
def edition(request: HttpRequest, pk: int, tab: str = "overview") -> HttpResponse:
    """Show the edition's route and next step, above one of its tabs."""
    edition = get_edition(pk)
    facts = EditionFacts(edition, request)
    tasks = list_reader_tasks(facts) if facts.is_draft else []
    return render_admin(
        request,
        f"governance/admin/overview/editions/tabs/{tab}.html",
        str(edition),
        get_crumb(),
        edition=edition,
        facts=facts,
        leads=get_leads(edition),
        has_public_page=visibility.public_documents().contains(edition.document),
        is_publicly_known=public_editions().contains(edition),
        route=list_route_steps(facts),
        step=get_next_step(facts, tasks),
        tasks=tasks,
        warnings=get_parallel_warnings(edition),
        tabs=TABS.values(),
        current_tab=TABS[tab],
        **TABS[tab].get_context(facts),
    )


@dataclass(frozen=True, slots=True)
class NextStep:
    """`actions` are the reader's ways to move the edition on, best first."""

    step: EditionStep
    detail: str
    actions: Sequence[AvailableAction] = ()
    links: Sequence[AvailableAction] = ()
    # The steps that other people can take meanwhile.
    meanwhile: Sequence[EditionStep] = ()

    @property
    def heading(self) -> str:
        return self.step.heading

    @property
    def title(self) -> str:
        return self.step.title if self.step.waits_for else ""

    @property
    def timing(self) -> str:
        if days := self.step.get_days_late(timezone.localdate()):
            return f"{days} day{pluralize(days)} late."
        if self.step.people and self.step.due_on:
            return f"Due {format_date(self.step.due_on)}."
        return ""

    @property
    def main(self) -> AvailableAction | None:
        return next(iter(self.actions), None)

    @property
    def others(self) -> list[AvailableAction]:
        """Every other link, once each."""
        by_url = {offered.url: offered for offered in (*self.actions[1:], *self.links)}
        return [offered for url, offered in by_url.items() if self.main is None or url != self.main.url]


def get_next_step(facts: EditionFacts, tasks: list[DraftTask]) -> NextStep:
    """Return the reader's own step if they have one, or else the first."""
    steps = list(editions.iter_steps(facts, timezone.localdate()))
    step = next((step for step in steps if _is_own(facts, step)), steps[0])
    meanwhile = {other.job: other for other in steps if other.waits_for and other.job is not step.job}
    shown = NextStep(step, step.detail, _list_actions(facts, step), step.links, list(meanwhile.values()))
    if facts.is_draft:
        return _add_draft_links(facts, shown, find_due_task(tasks))
    if isinstance(step.subject, Condition):
        return _add_condition_status(facts, shown, step.subject)
    if isinstance(step.subject, Decision) and not step.subject.is_settled:
        return _add_sign_off_links(facts, shown, step.subject)
    if facts.open_submission and facts.is_with_external_board:
        return _add_external_links(facts, shown, facts.open_submission)
    if step.job is Job.CLOSE_REVIEW and shown.main:
        url = reverse("governance_admin:edition-new", query={"document": facts.edition.document_id})
        return replace(shown, links=[link("Start a new version", url)])
    return shown


def _is_own(facts: EditionFacts, step: EditionStep) -> bool:
    return facts.by is not None and facts.by.pk in step.people


def _list_actions(facts: EditionFacts, step: EditionStep) -> list[AvailableAction]:
    if step.subject and step.actions:
        kind = action_registry.get_kind(step.subject)
        return action_registry.get_available(kind, step.subject, facts.by, names=step.actions)
    return [link(step.button, step.url)] if _is_own(facts, step) else []


def _add_draft_links(facts: EditionFacts, shown: NextStep, task: DraftTask) -> NextStep:
    actions = shown.actions
    if task.job and task.url and not actions:  # for an editor, whom no step names
        actions = [link(task.job.button, task.url)]
    links = list(shown.links)
    if facts.is_lead:
        if facts.may_edit and (facts.text_errors or facts.referral):
            links.append(link("Import from Word", reverse("word:revise", args=[facts.edition.page_id])))
        if facts.workshop is None and any(stage.is_workshop for stage in facts.expected_stages):
            url = reverse("workshops_admin:complete", args=[facts.edition.pk])
            links.append(link("Record a past workshop", url))
        if facts.referral:
            links += facts.get_actions("resubmit")
        links += facts.get_actions("return-to-editor")
        if facts.returned_at:
            actions = []
    elif not facts.may_read and not facts.referral:  # a task's hint can quote the draft
        shown = replace(shown, detail="")
    return replace(shown, actions=actions, links=links)


def _add_condition_status(facts: EditionFacts, shown: NextStep, condition: Condition) -> NextStep:
    progress = condition_presenters.get_next_step(condition, facts.by)
    actions = list(shown.actions)
    if progress.url and progress.url != shown.step.url:
        actions.append(link(progress.label, progress.url))
    elif progress.url and not actions:
        actions.append(link(shown.step.button, progress.url))
    links = list(shown.links)
    if facts.is_lead and condition.changes_text:
        links += facts.get_actions("return-to-editor")
    return replace(shown, detail=f"{shown.detail} {progress.status}", actions=actions, links=links)


def _add_sign_off_links(facts: EditionFacts, shown: NextStep, decision: Decision) -> NextStep:
    """Let a vice-chair confirm in the chair's place, and the clerk correct the finding on a condition."""
    if not get_blocking_errors(confirm.validate_confirmation, decision=decision, by=facts.by):
        return replace(shown, actions=[link(Job.CONFIRM.button, sign_off.get_url(decision))])
    links = list(shown.links)
    for condition in Condition.objects.filter(discharge=decision):
        progress = condition_presenters.get_next_step(condition, facts.by)
        shown = replace(shown, detail=f"{shown.detail} {progress.status}")
        links.append(link(progress.label, progress.url))
    return replace(shown, links=links)


def _add_external_links(facts: EditionFacts, shown: NextStep, submission: Submission) -> NextStep:
    links = list(shown.links)
    if facts.item and facts.may_read:
        papers = link("Download the papers", reverse("governance_admin:submission-papers", args=[submission.pk]))
        links.append(papers)
        if facts.is_lead and not shown.step.people:
            shown = replace(shown, actions=[papers])
    if facts.item:
        links += [replace(action, label="Correct the date") for action in facts.get_actions("correct-date")]
    return replace(shown, links=[*links, *facts.get_actions("send", "their-decision")])
