"""Invented engagement and feedback for the demo's strategies. Some groups are left out, so that a reason is shown."""

from datetime import date, timedelta

from cms.launch.demo.dates import as_of, weekday
from cms.launch.demo.governance.steps import get_person
from governance.coproduction import actions
from governance.coproduction.actions import answers
from governance.coproduction.comments import list_comments
from governance.models import Edition, Engagement, FeedbackTheme, Person, StakeholderGroup
from governance.plan import selectors as plan_selectors

Method = Engagement.Method
Response = FeedbackTheme.ResponseType

GAP_REASON = "The session with care providers was postponed. It will be held before the strategy is published."
# Group, method, weeks before the draft was submitted, number reached and what was heard.
ENGAGEMENTS = (
    (
        "Children and young people",
        Method.FOCUS_GROUP,
        14,
        18,
        "Young people want more to do after 16, and help to travel on their own.",
    ),
    ("Families", Method.SURVEY, 12, 412, "Parents want help before a diagnosis, and more specialist places."),
    ("Education", Method.MEETING, 10, 74, "Schools and nurseries want practical training for all their staff."),
    ("Health", Method.WORKSHOP, 8, 26, "Therapists said that support should not wait for a diagnosis."),
    ("Voluntary sector", Method.DROP_IN, 6, 21, "Clubs have waiting lists, and few take anyone over 16."),
)
# Title, feedback, the groups that raised it, and the response with the section that it changed.
THEMES = (
    (
        "Help before a diagnosis",
        "Support often starts only after a diagnosis, and the wait for one is long.",
        ("Families", "Health"),
        (Response.DID, "We made meeting needs early the first aim of the strategy.", "What we want to change"),
    ),
    (
        "Confidence in mainstream schools",
        "Teachers and teaching assistants want practical training on autism, speech and language.",
        ("Education", "Families"),
        (Response.DID, "We added training for school staff to the action plan.", ""),
    ),
    (
        "Things to do after 16",
        "There is too little to do in the evenings and at weekends once you leave school.",
        ("Children and young people", "Voluntary sector"),
        (Response.WILL, "We will ask young people to help design new evening clubs.", "What families told us"),
    ),
    (
        "A new special school",
        "The council should build another special school.",
        ("Families",),
        (Response.WILL_NOT, "Specialist bases in mainstream schools add places sooner and closer to home.", "Money"),
    ),
    ("Travel training", "Young people want help to travel on their own.", ("Children and young people",), None),
)
WORKFORCE_PRIORITY = 2
# The themes that answer the workshop's first priorities, in order. Its other priorities are still open.
PRIORITY_ANSWERS = ("Help before a diagnosis", "Confidence in mainstream schools")


def log_interim_feedback(edition: Edition, lead: Person, held_on: date) -> None:
    """Log one meeting with families, and the change that it made to the interim strategy."""
    meeting = actions.save_engagement(
        edition=edition,
        group=StakeholderGroup.objects.get(name="Families"),
        method=Method.MEETING,
        held_on=weekday(held_on),
        number_reached=35,
        summary="Parents were worried about children being moved to a nearer school.",
        by=lead,
    )
    theme = actions.save_theme(
        edition=edition,
        title="Staying at a school that works",
        you_said="Do not move children who are happy at a school outside the city.",
        engagements=[meeting],
        by=lead,
    )
    actions.respond_to_theme(
        theme=theme,
        response_type=Response.DID,
        response="We added a promise that you can say no to a nearer place.",
        section="At school",
        by=lead,
    )


def log_engagements(edition: Edition, lead: Person, submitted_on: date) -> None:
    """Log the engagements. Call this before the draft is submitted."""
    for name, method, weeks_before, number_reached, summary in ENGAGEMENTS:
        day = submitted_on - timedelta(weeks=weeks_before)
        actions.save_engagement(
            edition=edition,
            group=StakeholderGroup.objects.get(name=name),
            method=method,
            held_on=weekday(day),
            number_reached=number_reached,
            summary=summary,
            by=lead,
        )


def load() -> None:
    """Add the themes and responses. Call this after the action plan is loaded."""
    edition = Edition.objects.get(slug="refresh")
    lead = get_person("lead")
    year = plan_selectors.current_year()
    training = plan_selectors.actions().filter(priority__year=year, priority__number=WORKFORCE_PRIORITY).first()
    submitted_at = edition.passages.get().started_at
    with as_of(submitted_at):
        for title, you_said, groups, answer in THEMES:
            sources = edition.engagements.filter(group__name__in=groups, workshop=None)
            theme = actions.save_theme(edition=edition, title=title, you_said=you_said, engagements=sources, by=lead)
            if answer:
                response_type, response, section = answer
                actions.respond_to_theme(
                    theme=theme,
                    response_type=response_type,
                    response=response,
                    section=section or "What we want to change",
                    action=None if section else training,
                    due_on=submitted_at.date() + timedelta(weeks=26),
                    by=lead,
                )
        priorities = [comment for comment in list_comments(edition) if comment.priority]
        for priority, title in zip(priorities, PRIORITY_ANSWERS, strict=False):
            theme = edition.feedback_themes.get(title=title)
            answers.answer_comments(edition=edition, keys=[priority.key], theme=theme, by=lead)
