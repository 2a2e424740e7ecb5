"""The tasks that prepare a draft for submission. Each status is worked out from what has been saved."""

from collections.abc import Iterator
from dataclasses import dataclass, replace
from enum import StrEnum

from django.template.defaultfilters import pluralize
from django.urls import reverse
from django.utils import timezone

from governance.coproduction.admin import open_comments
from governance.coproduction.consultations.permissions import validate_shareable
from governance.meetings.draft_papers.selectors import current_appendices
from governance.models import Document
from governance.overview.editions.admin.facts import EditionFacts, SharedFacts
from governance.overview.next_steps.jobs import Job
from governance.plan.selectors import completed_earlier, priorities_with_latest_progress
from governance.plan.target_checks import list_overtaken
from governance.ui.record_urls import get_detail_url
from signpost.dates import format_date
from signpost.errors import error_codes


class Status(StrEnum):
    NOT_STARTED = "Not started"
    NEEDS_CHANGES = "Needs changes"
    PLANNED = "Planned"
    IN_PROGRESS = "In progress"
    TO_CONFIRM = "To confirm"
    # Only its author knows whether a text is finished.
    SAVED = "Saved"
    OPEN = "Open"
    COMPLETED = "Completed"
    OPTIONAL = "Optional"
    NOT_NEEDED = "Not needed"
    NOT_READY = "Not ready"
    READY = "Ready"


@dataclass(frozen=True, slots=True)
class DraftTask:
    """A task has a `job` while it is due. The first such task is the page's next step."""

    title: str
    status: Status
    hint: str
    url: str = ""
    job: Job | None = None
    is_about_people: bool = False
    circulate_url: str = ""

    @property
    def tone(self) -> str:
        if self.status in (Status.SAVED, Status.COMPLETED):
            return "done"
        if self.status in (Status.OPTIONAL, Status.NOT_NEEDED, Status.NOT_READY):
            return "quiet"
        return "due"


def list_tasks(facts: SharedFacts) -> list[DraftTask]:
    """Return the tasks in order, with links to the forms that the user may fill in."""
    workshop = _workshop(facts)
    people = replace(_people(facts), is_about_people=True)
    for_lead = [workshop, people, _implications(facts), _papers(facts), _submit(facts, workshop)]
    if facts.edition.document.kind == Document.Kind.SEF:
        for_lead.insert(0, _judgements(facts))
    elif facts.edition.document.kind == Document.Kind.JSNA:
        for_lead.insert(0, _findings(facts))
    elif facts.edition.document.kind == Document.Kind.ACTION_PLAN:
        for_lead = [*_completed_actions(facts), *for_lead]
    for_lead = [*_overtaken_targets(facts), *for_lead]
    if not facts.is_lead:
        for_lead = [replace(task, url="") for task in for_lead]
    return [_text(facts), *for_lead]


def list_reader_tasks(facts: EditionFacts) -> list[DraftTask]:
    """Return the tasks with the open comments that the user may read, and the lead officer's link to ask for more."""
    text, *later = list_tasks(facts)
    tasks = [text, *_comments(facts)]
    for task in later:
        if task.is_about_people and _may_circulate(facts):
            url = reverse("circulations_admin:add", query={"edition": facts.edition.pk})
            tasks.append(replace(task, circulate_url=url))
        else:
            tasks.append(task)
    return tasks


def find_next_task(facts: SharedFacts) -> DraftTask:
    """Return what `find_due_task()` would, without working out the later tasks or those that are never due."""
    earlier = []
    for task in _iter_required_tasks(facts):
        if task.job:
            return task
        earlier.append(task)
    return find_due_task(earlier)


def _iter_required_tasks(facts: SharedFacts) -> Iterator[DraftTask]:
    yield _text(facts)
    if facts.edition.document.kind == Document.Kind.SEF:
        yield _judgements(facts)
    workshop = _workshop(facts)
    yield workshop
    yield _people(facts)
    yield _implications(facts)
    yield _submit(facts, workshop)


def find_due_task(tasks: list[DraftTask]) -> DraftTask:
    """Return the first task that can be done now, or else a planned workshop, or else the last."""
    due = [task for task in tasks if task.job] or [task for task in tasks if task.status == Status.PLANNED]
    return due[0] if due else tasks[-1]


def _text(facts: SharedFacts) -> DraftTask:
    title = "Text"
    edition = facts.edition
    url = ""
    if facts.may_edit:
        url = reverse("wagtailadmin_pages:edit", args=[edition.page_id])
    codes = error_codes(facts.text_errors)
    problems = " ".join(facts.text_errors)
    if "no_priorities" in codes and facts.is_lead:
        url = reverse("plan_admin:year", args=[edition.plan_year.pk])
        return DraftTask(title, Status.NEEDS_CHANGES, problems, url, Job.ADD_PRIORITIES)
    if edition.page is None or "no_text" in codes:
        return DraftTask(title, Status.NOT_STARTED, problems, url, Job.WRITE_TEXT)
    if problems:
        return DraftTask(title, Status.NEEDS_CHANGES, problems, url, Job.EDIT_TEXT)
    if facts.referral and facts.may_read and not facts.is_text_changed:
        hint = "The text has not changed since it was referred back."
        return DraftTask(title, Status.NEEDS_CHANGES, hint, url, Job.EDIT_TEXT)
    saved_on = timezone.localdate(edition.page.latest_revision_created_at)
    return DraftTask(title, Status.SAVED, f"Last saved on {format_date(saved_on)}.", url)


def _completed_actions(facts: SharedFacts) -> list[DraftTask]:
    year = getattr(facts.edition, "plan_year", None)
    if year is None or year.follows_id is None:
        return []
    completed = completed_earlier(priorities_with_latest_progress(year))
    if not completed:
        return []
    references = ", ".join(progress.action.reference for progress in completed)
    hint = f"Completed since being carried over: {references}."
    return [DraftTask("Actions", Status.TO_CONFIRM, hint, reverse("plan_admin:year", args=[year.pk]))]


def _overtaken_targets(facts: SharedFacts) -> list[DraftTask]:
    year = getattr(facts.edition, "plan_year", None)
    if year is None:
        return []
    overtaken = list_overtaken(year, timezone.localdate())
    if not overtaken:
        return []
    return [DraftTask("Targets", Status.TO_CONFIRM, " ".join(overtaken), reverse("plan_admin:year", args=[year.pk]))]


def _judgements(facts: SharedFacts) -> DraftTask:
    title = "Judgements"
    url = reverse("evidence_admin:edition", args=[facts.edition.pk])
    missing = [criterion for criterion in facts.loader.criteria if criterion.pk not in facts.judged_criterion_ids]
    if not missing:
        return DraftTask(title, Status.SAVED, "Every criterion has a judgement. Check that each is up to date.", url)
    if not facts.judged_criterion_ids:
        return DraftTask(title, Status.NOT_STARTED, "No criterion has been judged yet.", url, Job.RECORD_JUDGEMENTS)
    names = "; ".join(f"{criterion.number}. {criterion.title}" for criterion in missing)
    return DraftTask(title, Status.IN_PROGRESS, f"Not judged: {names}.", url, Job.RECORD_JUDGEMENTS)


def _findings(facts: SharedFacts) -> DraftTask:
    title = "Key findings"
    url = reverse("evidence_admin:edition", args=[facts.edition.pk])
    if count := facts.edition.findings.filter(is_removed=False).count():
        return DraftTask(title, Status.SAVED, f"{count} finding{pluralize(count)}. Check that each is up to date.", url)
    return DraftTask(title, Status.OPTIONAL, "Add the findings that a plan’s priorities can cite.", url)


def _comments(facts: EditionFacts) -> list[DraftTask]:
    """Return a task for each place with open comments. They have no job, because they never block submission."""
    tasks = []
    for group in open_comments.list_groups(facts.edition, facts.request):
        count = len(group.comments)
        hint = f"{count} comment{pluralize(count)} {group.place}, from {'; '.join(group.authors)}."
        tasks.append(DraftTask("Comments", Status.OPEN, hint, group.url))
    return tasks


def _may_circulate(facts: EditionFacts) -> bool:
    return facts.is_lead and not facts.text_errors and not validate_shareable(facts.edition)


def _workshop(facts: SharedFacts) -> DraftTask:
    title = "Workshop"
    url = reverse("workshops_admin:complete", args=[facts.edition.pk])
    plan_url = reverse("workshops_admin:plan", args=[facts.edition.pk])
    if workshop := facts.workshop:
        day = format_date(workshop.held_on)
        if workshop.is_completed:
            return DraftTask(title, Status.COMPLETED, f"Held on {day}.", url)
        hint = f"After the workshop on {day}, record who attended and what they agreed."
        if workshop.held_on > timezone.localdate():
            return DraftTask(title, Status.PLANNED, hint, plan_url)
        return DraftTask(title, Status.PLANNED, hint, url, Job.COMPLETE_WORKSHOP)
    if any(stage.is_workshop for stage in facts.expected_stages):
        hint = "Set its date and venue. Afterwards, record who attended and the priorities that they agreed."
        return DraftTask(title, Status.NOT_STARTED, hint, plan_url, Job.PLAN_WORKSHOP)
    if facts.loader.routes.with_workshop:
        return DraftTask(title, Status.OPTIONAL, "Only needed for an approval route that starts with one.", url)
    return DraftTask(title, Status.NOT_NEEDED, "No approval route starts with a workshop.")


def _people(facts: SharedFacts) -> DraftTask:
    title = "People involved"
    edition = facts.edition
    is_started = edition.pk in facts.loader.ids_with_engagement
    url = reverse("engagements_admin:add", args=[edition.pk], query={"next": get_detail_url(edition)})
    if not facts.not_engaged:
        if is_started:
            return DraftTask(title, Status.COMPLETED, "The boards will see who took part.", facts.get_url("people"))
        return DraftTask(title, Status.OPTIONAL, "Record any groups that helped to shape the draft.", url)
    names = "; ".join(group.name for group in facts.not_engaged)
    hint = f"Not yet engaged: {names}. Log each group, or give a reason when you submit."
    if is_started:
        return DraftTask(title, Status.IN_PROGRESS, hint, url)
    if facts.last_submission:  # It has already gone to a board without them.
        return DraftTask(title, Status.NOT_STARTED, hint, url)
    return DraftTask(title, Status.NOT_STARTED, hint, url, Job.LOG_ENGAGEMENT)


def _implications(facts: SharedFacts) -> DraftTask:
    title = "Implications"
    lines = facts.statements
    if not lines:
        return DraftTask(title, Status.NOT_NEEDED, "The boards do not ask for any.")
    url = facts.get_action_url("implication")
    written = [line.name for line in lines if line.said]
    if missing := [line.name for line in lines if line.is_missing]:
        status = Status.IN_PROGRESS if written else Status.NOT_STARTED
        hint = f"Needed before the agenda can be published: {'; '.join(missing)}."
        return DraftTask(title, status, hint, url, Job.ADD_IMPLICATIONS)
    if not written:
        return DraftTask(title, Status.OPTIONAL, f"You can add: {'; '.join(line.name for line in lines)}.", url)
    if facts.is_text_changed or any(line.needs_review for line in lines):
        hint = "The text has changed. Confirm or renew each one when you submit."
        return DraftTask(title, Status.TO_CONFIRM, hint, facts.get_url("papers"))
    hint = f"Signed off: {'; '.join(written)}."
    if optional := [line.name for line in lines if not line.said]:
        hint += f" You can also add: {'; '.join(optional)}."
    return DraftTask(title, Status.COMPLETED, hint, facts.get_url("papers"))


def _papers(facts: SharedFacts) -> DraftTask:
    title = "Papers"
    url = facts.get_action_url("papers")
    note = facts.edition.cover_notes.last()
    added = []
    if note and note.background:
        added.append("background")
    if note and note.contact:
        added.append("contact officer")
    if count := current_appendices(facts.edition).count():
        added.append(f"appendices ({count})")
    if added:
        return DraftTask(title, Status.SAVED, f"Added: {', '.join(added)}.", url)
    return DraftTask(title, Status.OPTIONAL, "Background, a contact officer and appendices for the boards.", url)


def _submit(facts: SharedFacts, workshop: DraftTask) -> DraftTask:
    title = "Check and submit"
    if facts.expected_route is None:
        return DraftTask(title, Status.NOT_READY, "No approval route is ready to use. Ask a clerk to set one up.")
    if facts.text_errors:
        return DraftTask(title, Status.NOT_READY, "Finish the text first.")
    url = facts.get_url("submit")
    if workshop.status in (Status.NOT_STARTED, Status.PLANNED):
        return DraftTask(title, Status.NOT_READY, "Complete the workshop first, or choose a route without one.", url)
    return DraftTask(title, Status.READY, "Submitting locks the text and sends it to the first board.", url, Job.SUBMIT)
