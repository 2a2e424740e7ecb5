"""Invented engagement, feedback and consultations. Some groups are left out, so that a reason is shown.

The draft strategy has a closed consultation, and a travel plan has an open one and a circulation.
"""

import secrets
from collections.abc import Iterable
from datetime import date, timedelta

from cms.launch.demo.dates import as_of, weekday
from cms.launch.demo.governance.steps import COMMAND, INVENTED, get_person, moment
from cms.models import ActionPlanPage, StrategiesPage, User
from governance.coproduction import actions
from governance.coproduction import actions as coproduction_actions
from governance.coproduction.actions import answers
from governance.coproduction.comments import list_comments
from governance.coproduction.consultations.actions import circulations, comments, consultations
from governance.documents.actions import editions
from governance.models import (
    Consultation,
    ConsultationComment,
    ConsultationResponse,
    Document,
    Edition,
    Engagement,
    FeedbackTheme,
    Person,
    Respondent,
    StakeholderGroup,
)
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
# Section number, model-written text, and the title of the theme that it is tagged to.
STRATEGY_COMMENTS = (
    (0, "The draft is much easier to read than the last strategy. Please publish an easy read version too.", ""),
    (2, "Support should start while families wait for an assessment, not after it.", "Help before a diagnosis"),
    (2, "Please add more evening and weekend clubs for young adults.", "Things to do after 16"),
    (3, "Noticing needs early is the right first aim. Nurseries need advice they can use.", "Help before a diagnosis"),
    (3, "Teaching assistants should get the same training as teachers.", "Confidence in mainstream schools"),
    (4, "The strategy should say how many new special school places it will pay for.", "A new special school"),
)
INDIVIDUAL_CASE = "Please can you tell me the date of my son’s annual review?"
RESULTS = (
    "Most comments supported the aims of the draft. People asked for help to start before a diagnosis, more training "
    "for school staff and more things to do after 16.\n"
    "The Health and Wellbeing Board will read these results before it decides on the strategy."
)
TRAVEL_PLAN = (
    ("Why we need a plan", "More children and young people need help to get to school or college, and some journeys take over an hour."),
    ("Independent travel training", "We will offer travel training to every young person from Year 9 who could learn to travel alone."),
    ("Personal travel budgets", "Families who prefer to arrange their own travel will be able to ask for a monthly payment instead."),
    ("Shorter journeys", "We will review every route that takes more than 45 minutes for a primary school child."),
    ("Asking for help with travel", "We will answer every request for help with travel within ten days."),
)  # fmt: skip
TRAVEL_COMMENTS = (
    (2, "Travel training should be offered in the summer holidays, before college starts."),
    (3, "Please explain how the monthly payment will be worked out."),
)
# The numbers in each group who agree, disagree and are not sure.
AGREEMENT = {Respondent.PARENT: (21, 8, 3), Respondent.YOUNG_PERSON: (3, 1, 0), Respondent.PROFESSIONAL: (11, 2, 1)}
REVIEWS = {
    circulations.Invitee("Parent carer forum", "forum@example.org"): {
        2: "Please say that families can turn down travel training and keep their transport.",
        4: "There should be a limit for secondary pupils too.",
    },
    circulations.Invitee("Designated clinical officer", "clinical-officer@example.org"): {
        2: "An occupational therapist should help to decide who is ready for training."
    },
    circulations.Invitee("Youth council", "youth-council@example.org"): {
        0: "Thank you for asking us.",
        3: "Give everyone a free taxi if they want one.",
        5: "Ten days is too long. We want five.",
    },
}


def load(today: date) -> None:
    """Call this after the draft strategy's feedback themes are loaded."""
    lead = get_person("lead")
    strategy = Edition.objects.get(slug="refresh")
    _load_closed(strategy, lead, today)
    _load_open(strategy.document, lead, today)


def _load_closed(edition: Edition, lead: Person, today: date) -> None:
    opens_on = today - timedelta(weeks=5)
    closes_on = today - timedelta(weeks=1)
    with as_of(moment(opens_on)):
        consultation = consultations.create_consultation(
            edition=edition,
            title="Our new SEND and alternative provision strategy",
            introduction="We want your views on the draft strategy before the Health and Wellbeing Board decides on it.",
            opens_on=opens_on,
            closes_on=closes_on,
            asks_agreement=True,
            by=lead,
        )
    with as_of(moment(opens_on + timedelta(weeks=1))):
        for section, text, theme in STRATEGY_COMMENTS:
            comment = _submit(consultation, section, text)
            comments.approve_comment(comment=comment, public_text=text, by=lead)
            comments.tag_comment(
                comment=comment, themes=[edition.feedback_themes.get(title=theme)] if theme else [], by=lead
            )
        _load_agreement(consultation)
        reason = ConsultationComment.RejectionReason.INDIVIDUAL_CASE
        comments.reject_comment(comment=_submit(consultation, 0, INDIVIDUAL_CASE), reason=reason, by=lead)
    with as_of(moment(today - timedelta(days=2))):
        groups = list(StakeholderGroup.objects.filter(name="Families"))
        consultations.publish_results(consultation=consultation, results=RESULTS, groups=groups, by=lead)


def _load_open(strategy: Document, lead: Person, today: date) -> None:
    opens_on = today - timedelta(weeks=1)
    title = "Travel to school and college plan"
    body = _build_body(TRAVEL_PLAN)
    with as_of(moment(opens_on)):
        document = editions.create_document(
            title=title,
            slug="travel-plan",
            kind=Document.Kind.ACTION_PLAN,
            overseen_by=strategy.overseen_by,
            by=COMMAND,
        )
        summary = "How we will help children and young people with SEND to travel to school or college."
        page = ActionPlanPage(title=title, slug="travel-plan", summary=summary, body=body, live=False, owner=lead.user)
        StrategiesPage.objects.get().add_child(instance=page)
        editor = User.objects.get(email="editor@example.org")
        page.wagtail_admin_comments.create(
            page=page, user=editor, contentpath="summary", text="Should this mention post-16 travel?"
        )
        page.save_revision(user=lead.user)
        edition = editions.create_edition(
            document=document,
            slug="first-edition",
            title=title,
            page=page,
            provenance=Edition.Provenance.INVENTED,
            source=INVENTED,
            by=COMMAND,
        )
        consultation = consultations.create_consultation(
            edition=edition,
            title="Travel to school and college",
            introduction="We plan to change how we help with travel. Tell us what would work for you and your family.",
            opens_on=opens_on,
            closes_on=today + timedelta(weeks=5),
            asks_agreement=True,
            topic_codes=["travel-and-transport"],
            by=lead,
        )
    for section, text in TRAVEL_COMMENTS:
        _submit(consultation, section, text)
    _load_circulation(edition, lead, today)


def _load_agreement(consultation: Consultation) -> None:
    for respondent, counts in AGREEMENT.items():
        for answer, count in zip(ConsultationResponse.Answer, counts, strict=True):
            for number in range(count):
                by_section = dict.fromkeys((2, 3, 4)[number % 3 :], answer)
                comments.submit_response(
                    consultation=consultation, respondent=respondent, answers=by_section, token=secrets.token_hex()
                )


def _load_circulation(edition: Edition, lead: Person, today: date) -> None:
    circulation = circulations.circulate_draft(
        edition=edition,
        introduction="Please check the parts that affect your service or your members before this goes to the board.",
        closes_on=today + timedelta(weeks=2),
        reviewers=list(REVIEWS),
        by=lead,
    )
    for reviewer, texts in zip(circulation.reviewers.all(), REVIEWS.values(), strict=True):
        comments.submit_review(reviewer=reviewer, texts=texts, form_id="")
    _answer_youth_council(circulation, lead)


def _answer_youth_council(circulation: Consultation, lead: Person) -> None:
    """Change the draft, then answer, send and publish. The other reviewers' comments stay open."""
    edition = circulation.edition
    page = ActionPlanPage.objects.get(pk=edition.page_id)
    page.body = _build_body((heading, text.replace("ten days", "five days")) for heading, text in TRAVEL_PLAN)
    page.save_revision(user=lead.user)
    thanks, taxis, days = [comment.key for comment in list_comments(edition) if comment.reviewer == "Youth council"]
    answers.close_comments(edition=edition, keys=[thanks], by=lead)
    answers.answer_comments(
        edition=edition,
        keys=[taxis],
        title="Taxis for all",
        you_said="Taxis should be free on request.",
        response_type=FeedbackTheme.ResponseType.WILL_NOT,
        response="We could not pay for this and keep the transport that other young people rely on.",
        by=lead,
    )
    summary = "Young people asked for a quicker answer when they need help with travel."
    quicker = answers.answer_comments(
        edition=edition,
        keys=[days],
        title="A quicker answer",
        you_said=summary,
        response_type=FeedbackTheme.ResponseType.DID,
        response="We cut the time to answer a request from ten days to five.",
        section="Asking for help with travel",
        by=lead,
    )
    groups = list(StakeholderGroup.objects.filter(name__in=("Children and young people", "Families", "Health")))
    coproduction_actions.record_groups(event=circulation, groups=groups, by=lead)
    circulations.send_answers(consultation=circulation, by=lead)
    answers.publish_answer(theme=quicker, you_said=summary, by=lead)


def _build_body(sections: Iterable[tuple[str, str]]) -> list[dict[str, str]]:
    return [
        block
        for heading, text in sections
        for block in ({"type": "heading", "value": heading}, {"type": "paragraph", "value": f"<p>{text}</p>"})
    ]


def _submit(consultation: Consultation, section: int, text: str) -> ConsultationComment:
    return comments.submit_comment(
        consultation=consultation, section=section, text=text, token=secrets.token_hex(24), respondent=Respondent.PARENT
    )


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


def load_engagement() -> None:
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
