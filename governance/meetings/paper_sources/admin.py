"""The screen on which a clerk takes down or keeps the public papers that contain something private, and its task."""

from collections.abc import Iterator
from typing import Any

from django import forms
from django.template.defaultfilters import pluralize
from django.urls import reverse
from django.utils.html import format_html

from governance.core.permissions import get_clerked_bodies
from governance.meetings.admin.papers import describe_oversight
from governance.meetings.paper_sources import actions, selectors
from governance.meetings.papers import describe_copies
from governance.models import Paper, PaperSource
from governance.ui.action_view import GovernanceActionView
from governance.ui.base import get_current_person
from governance.ui.base_forms import BaseActionForm
from governance.ui.fields import textarea
from governance.ui.home_tasks import Officer, Task
from signpost.home.tasks import Group
from signpost.screens.action_view import Crumb

TAKE_DOWN = "take-down"


class ReviewForm(BaseActionForm):
    def configure(self, about: None) -> None:
        clerked = set(get_clerked_bodies(get_current_person(self.request)))
        self.papers: dict[str, Paper] = {}
        self.other_papers: list[Paper] = []
        for paper, sources in selectors.find_papers_to_review().items():
            if paper.meeting.body in clerked:
                name = f"paper_{paper.pk}"
                self.papers[name] = paper
                self.fields[name] = _build_choice(paper, sources)
            else:
                self.other_papers.append(paper)
        self.oversight = describe_oversight()
        self.fields["reason"] = forms.CharField(
            required=False,
            widget=textarea(2),
            label="Reason for taking down",
            help_text="Only needed if you take a paper down. Not shown to the public.",
        )

    def clean(self) -> dict[str, Any]:
        answers = super().clean()
        take_down = []
        keep = []
        for name, paper in self.papers.items():
            if answers.get(name) == TAKE_DOWN:
                take_down.append(paper)
            elif answers.get(name):
                keep.append(paper)
        return {"take_down": take_down, "keep": keep, "reason": answers.get("reason", "")}


def _build_choice(paper: Paper, sources: list[PaperSource]) -> forms.ChoiceField:
    # The answer names the sources, so that it cannot keep one that was made private after the page was opened.
    keep = "-".join(["keep", *(str(source.pk) for source in sources)])
    description = selectors.describe_sources(sources)
    if copies := describe_copies(paper, with_titles=True):
        description += f" Taking it down also withholds the identical file in {'; '.join(copies)}."
    url = reverse("governance_admin:paper", args=[paper.pk])
    return forms.ChoiceField(
        label=f"{paper} ({paper.meeting})",
        help_text=format_html('{} <a href="{}">Read paper {}</a>', description, url, paper.number),
        choices=[(TAKE_DOWN, "Take it down now"), (keep, "Keep it public")],
        required=False,
        widget=forms.RadioSelect,
        error_messages={"invalid_choice": "This paper’s private sources have changed. Read them and choose again."},
    )


class ReviewView(GovernanceActionView):
    page_title = "Public papers with private sources"
    template_name = "governance/admin/meetings/papers_to_review.html"
    form_class = ReviewForm
    action = staticmethod(actions.review_papers)
    button = "Confirm choices"

    def get_blocking_errors(self) -> list[str]:
        """Any officer can read the list. The form asks only about the papers that they clerk."""
        return []

    def get_crumbs(self) -> list[Crumb]:
        return [("Meetings", reverse("governance_admin:meetings"))]

    def get_success_url(self) -> str:
        return reverse("governance_admin:papers-to-review")

    def run(self, **values: Any) -> None:
        super().run(**values)
        self.success_message = f"Papers taken down: {len(values['take_down'])}. Kept public: {len(values['keep'])}."


def get_tasks(officer: Officer) -> Iterator[Task]:
    if not (officer.clerked and selectors.has_private_sources()):
        return
    to_review = selectors.find_papers_to_review()
    own = [paper for paper in to_review if paper.meeting.body in officer.clerked]
    if own:
        day = min(source.flagged_on or officer.on for paper in own for source in to_review[paper])
        title = "Review public papers with private sources"
        context = f"The public can still read {len(own)} paper{pluralize(own)}"
        url = reverse("governance_admin:papers-to-review")
        yield Task(day, title, "Review papers", own[0].meeting, url, context, group=Group.URGENT)
