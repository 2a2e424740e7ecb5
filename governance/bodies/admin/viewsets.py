"""ModelAdmin classes for committees, boards and people."""

from collections.abc import Iterator
from typing import Any

from django.db.models import Prefetch, QuerySet
from django.http import HttpRequest
from django.utils import timezone
from wagtail.admin.panels import FieldPanel, ObjectList

from governance.audit import timeline
from governance.bodies import access
from governance.bodies.actions import base
from governance.bodies.admin.forms import BodyForm
from governance.bodies.admin.model_admin import GovernanceModelAdmin, Inspect, RegisterForm
from governance.core import permissions
from governance.models import Appointment, Body, Membership, Person, Post, Terms
from governance.rules import quorum
from governance.ui.base import get_current_person
from governance.ui.buttons import registry as action_registry
from signpost.dates import format_time


def _describe_terms(terms: Terms) -> Iterator[str]:
    """Yield a sentence for each rule in the terms of reference."""
    if terms.body.is_recorded_elsewhere:
        if terms.call_in_days:
            yield f"Decisions can be called in for {terms.call_in_days} working days."
        return
    is_rule = terms.quorum == Terms.Quorum.RULE
    yield quorum.describe_rule(terms.quorum_rule) if is_rule else f"Quorum: {terms.get_quorum_display().lower()}."
    yield f"Decisions are taken: {terms.get_deciding_display().lower()}."
    if terms.casting_vote:
        yield "The chair has a casting vote."
    yield "Members may send substitutes." if terms.substitutes else "No substitutes."
    yield f"{terms.get_confirming_display()}."
    yield f"Papers are due {terms.papers_days} clear days before a meeting."
    if terms.call_in_days:
        until = f", until {format_time(terms.call_in_until)}" if terms.call_in_until else ""
        signed = f"signed by {terms.call_in_members} members"
        yield f"Decisions can be called in for {terms.call_in_days} working days{until}, {signed}."


def _describe_post(appointment: Appointment) -> str:
    return f"{appointment.get_post_display()}, {appointment.body or 'the whole council'}"


def _prefetch_current(name: str, model: type[Appointment] | type[Membership], with_: str) -> Prefetch:
    """Prefetch the appointments or memberships in force today as `<name>_today`."""
    in_force = model.objects.on(timezone.localdate()).select_related(with_)
    return Prefetch(name, queryset=in_force, to_attr=f"{name}_today")


class BodyInspect(Inspect):
    """Show a body with its current and past terms of reference, appointments and members."""

    page_title = "Committee or board"

    @permissions.cache_lookups()
    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        self.verbose_name = "committee and board"  # For the "Back to … list" link.
        body = self.instance
        today = timezone.localdate()
        by = get_current_person(self.request)
        appointments = body.appointments.select_related("person__user").order_by("-valid_from", "post")
        return super().get_context_data(
            terms=[(terms, " ".join(_describe_terms(terms))) for terms in body.terms.order_by("-valid_from")],
            appointments=[(appointment, access.find_problem(appointment)) for appointment in appointments],
            memberships=body.memberships.select_related("person").order_by("-valid_from", "seat"),
            today=today,
            has_clerk=permissions.has_clerk(body, today),
            may_keep=by is not None and not base.validate_register_access(by=by, body=body),
            history=timeline.of_body(body),
            available_actions=action_registry.get_available("body", body, by),
            plans=[
                (planned, action_registry.get_available("plan", planned, by))
                for planned in body.planned_decisions.all()
            ],
            **kwargs,
        )


class BodyAdmin(GovernanceModelAdmin):
    model = Body
    base_url_path = "governance/bodies"
    menu_label = "Committees and boards"
    menu_icon = "group"
    list_display = ("name", "official_record", "chair", "clerk")
    list_filter = ("official_record",)
    search_fields = ("name",)
    inspect_view_class = BodyInspect
    inspect_template_name = "governance/admin/bodies/body.html"
    inspect_view_fields = [
        "about",
        "how_to_attend",
        "clerk_contact",
        "official_record",
        "official_record_url",
        "modern_gov_id",
    ]
    edit_handler = ObjectList(
        [
            FieldPanel("name"),
            FieldPanel("is_respelt"),
            FieldPanel("slug"),
            FieldPanel("about"),
            FieldPanel("how_to_attend"),
            FieldPanel("clerk_contact"),
            FieldPanel("official_record"),
            FieldPanel("official_record_url"),
            FieldPanel("modern_gov_id", help_text="The CId in the committee’s Modern.gov URL, if it has one."),
        ],
        base_form_class=BodyForm,
    )

    def get_queryset(self, request: HttpRequest) -> QuerySet[Body]:
        return super().get_queryset(request).prefetch_related(_prefetch_current("appointments", Appointment, "person"))

    def chair(self, body: Body) -> str:
        return self._holders(body, Post.CHAIR)

    def clerk(self, body: Body) -> str:
        return self._holders(body, Post.CLERK)

    def _holders(self, body: Any, post: Post) -> str:
        return (
            ", ".join(appointment.person.name for appointment in body.appointments_today if appointment.post == post)
            or "None"
        )


class PersonInspect(Inspect):
    page_title = "Person"

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        person = self.instance
        by = get_current_person(self.request)
        appointments = person.appointments.select_related("body").order_by("-valid_from")
        memberships = person.memberships.select_related("body").order_by("-valid_from")
        return super().get_context_data(
            can_hand_over=by is not None and not permissions.validate_partnership_officer(by),
            access_problems=access.list_problems([*appointments, *memberships]),
            appointments=appointments,
            memberships=memberships,
            today=timezone.localdate(),
            history=timeline.of_person(person),
            **kwargs,
        )


class PersonAdmin(GovernanceModelAdmin):
    model = Person
    base_url_path = "governance/people"
    menu_icon = "user"
    list_display = ("name", "organisation", "posts", "seats")
    list_filter = ("memberships__body", "appointments__post")
    search_fields = ("name", "organisation")
    inspect_view_class = PersonInspect
    inspect_template_name = "governance/admin/bodies/person.html"
    inspect_view_fields = ["organisation", "email", "user"]
    edit_handler = ObjectList(
        [
            FieldPanel("name"),
            FieldPanel("organisation"),
            FieldPanel("email"),
            FieldPanel(
                "user",
                heading="Account",
                help_text="The account this person signs in with. Most board members do not need one.",
            ),
        ],
        base_form_class=RegisterForm,
    )

    def get_queryset(self, request: HttpRequest) -> QuerySet[Person]:
        held = (
            _prefetch_current("appointments", Appointment, "body"),
            _prefetch_current("memberships", Membership, "body"),
        )
        return super().get_queryset(request).prefetch_related(*held)

    def posts(self, person: Any) -> str:
        return "; ".join(map(_describe_post, person.appointments_today)) or "None"

    def seats(self, person: Any) -> str:
        return "; ".join(str(membership.body) for membership in person.memberships_today) or "None"
