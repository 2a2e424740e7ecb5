"""ModelAdmin classes for bodies, people, routes and decisions.

Edits to bodies, people and routes are written to the ledger. Decisions are read-only. Nothing can be deleted.
"""

from collections.abc import Iterator
from datetime import date
from typing import Any

from django import forms
from django.contrib.admin import AdminSite, display
from django.contrib.admin.options import IncorrectLookupParameters
from django.db.models import Prefetch, QuerySet
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import URLPattern, path
from django.utils import timezone
from django.utils.text import capfirst, slugify
from wagtail.admin.auth import permission_required
from wagtail.admin.forms import WagtailAdminModelForm
from wagtail.admin.panels import FieldPanel, ObjectList
from wagtail_modeladmin.helpers import ButtonHelper, PermissionHelper
from wagtail_modeladmin.options import ModelAdmin
from wagtail_modeladmin.views import IndexView, InspectView

from governance import permissions
from governance.admin.base import get_current_person
from governance.admin.forms.fields import OUTCOMES
from governance.admin.views.actions import registry as action_registry
from governance.audit import timeline
from governance.bodies.actions import appointments as appointment_actions
from governance.bodies.actions import registers
from governance.decisions import follow_up
from governance.models import (
    Appointment,
    Basis,
    Body,
    Condition,
    Decision,
    Membership,
    Person,
    Post,
    Route,
    RouteStage,
    Terms,
)
from governance.models.redaction.reader import redacted_rows_filter
from governance.rules import quorum
from governance.states import Outcome
from signpost.dates import format_date


class RegisterPermissions(PermissionHelper):
    """Anyone with the view permission can list and inspect. Only clerks can add and edit."""

    def user_can_list(self, user: Any) -> bool:
        return self.user_has_specific_permission(user, self.get_perm_codename("view"))

    def user_can_inspect_obj(self, user: Any, obj: Any) -> bool:
        return self.user_can_list(user)

    def user_can_create(self, user: Any) -> bool:
        person = Person.objects.filter(user=user).first()
        return (
            self.user_can_list(user)
            and person is not None
            and not appointment_actions.validate_register_access(by=person)
        )

    def user_can_edit_obj(self, user: Any, obj: Any) -> bool:
        person = Person.objects.filter(user=user).first()
        return self.user_can_create(user) and person is not None and not registers.validate_can_edit(row=obj, by=person)

    def user_can_delete_obj(self, user: Any, obj: Any) -> bool:
        return False


class ReadOnlyPermissions(RegisterPermissions):
    """For models that are only written by actions."""

    def user_can_create(self, user: Any) -> bool:
        return False


class RegisterButtons(ButtonHelper):
    # A secondary button is illegible on the inspect page's dark footer.
    edit_button_classnames: list[str] = []

    def get_primary_button(self, obj: Any) -> Any:
        """Link a board's or route's name to its page. The edit form has none of its members, stages or actions."""
        return self.inspect_button(obj.pk) if isinstance(obj, Body | Route) else super().get_primary_button(obj)


class RegisterIndex(IndexView):
    def get_page_title(self) -> str:
        return self.model_admin.get_menu_label()


class GovernanceModelAdmin(ModelAdmin):
    """A ModelAdmin with integer URLs and no delete view, which redirects invalid filters to the unfiltered list."""

    add_to_admin_menu = False
    inspect_view_enabled = True
    index_view_class = RegisterIndex
    permission_helper_class = RegisterPermissions
    button_helper_class = RegisterButtons
    list_per_page = 50
    index_view_extra_css = ["governance/admin.css"]
    verbs: tuple[str, ...] = ("inspect", "edit", "history")

    def __init__(self, parent: Any = None) -> None:
        super().__init__(parent)
        # Related-field filters get their ordering from a Django admin site, and that app is not installed.
        self.admin_site = AdminSite()

    def get_admin_urls_for_registration(self) -> tuple[URLPattern, ...]:
        """Omit the delete view, and require the view permission, because modeladmin shows history to anyone.

        Only integer keys match, because modeladmin's own URLs raise an error on any other key.
        """
        base = self.url_helper.base_url_path
        name = self.url_helper.get_action_url_name
        guarded = permission_required(f"governance.{self.permission_helper.get_perm_codename('view')}")
        urls = [path(f"{base}/", guarded(self.index_view), name=name("index"))]
        if "edit" in self.verbs:
            urls.append(path(f"{base}/create/", guarded(self.create_view), name=name("create")))
        urls += [
            path(
                f"{base}/{verb}/<int:instance_pk>/",
                guarded(_with_string_pk(getattr(self, f"{verb}_view"))),
                name=name(verb),
            )
            for verb in self.verbs
        ]
        return tuple(urls)

    def get_queryset(self, request: HttpRequest) -> Any:
        """Exclude from search results the rows that the user may not read."""
        queryset = super().get_queryset(request)
        return (
            queryset.exclude(redacted_rows_filter(str(self.model._meta.model_name)))
            if request.GET.get("q")
            else queryset
        )

    def index_view(self, request: HttpRequest) -> HttpResponse:
        if any("\x00" in value for value in request.GET.values()):  # PostgreSQL rejects NUL
            return redirect(self.url_helper.index_url)
        try:
            return super().index_view(request)
        except (IncorrectLookupParameters, ValueError):
            return redirect(self.url_helper.index_url)


def _with_string_pk(view: Any) -> Any:
    """Wrap a view to pass the primary key as a string, which modeladmin expects."""
    return lambda request, instance_pk: view(request, str(instance_pk))


def _describe_terms(terms: Terms) -> Iterator[str]:
    """Yield a sentence for each rule in the terms of reference."""
    is_rule = terms.quorum == Terms.Quorum.RULE
    yield quorum.describe_rule(terms.quorum_rule) if is_rule else f"Quorum: {terms.get_quorum_display().lower()}."
    yield f"Decisions are taken: {terms.get_deciding_display().lower()}."
    if terms.casting_vote:
        yield "The chair has a casting vote."
    yield "Members may send substitutes." if terms.substitutes else "No substitutes."
    yield f"{terms.get_confirming_display()}."
    yield f"Papers are due {terms.papers_days} clear days before a meeting."
    if terms.call_in_days:
        until = f", until {terms.call_in_until:%H:%M}" if terms.call_in_until else ""
        signed = f"signed by {terms.call_in_members} members"
        yield f"Decisions can be called in for {terms.call_in_days} working days{until}, {signed}."


def _describe_post(appointment: Appointment) -> str:
    return f"{appointment.get_post_display()}, {appointment.body or 'the whole council'}"


def _prefetch_current(name: str, model: type[Appointment] | type[Membership], with_: str) -> Prefetch:
    """Prefetch the appointments or memberships in force today as `<name>_today`."""
    in_force = model.objects.on(timezone.localdate()).select_related(with_)
    return Prefetch(name, queryset=in_force, to_attr=f"{name}_today")


class Inspect(InspectView):
    """An inspect view with capitalised field labels."""

    def get_field_label(self, field_name: str, field: Any = None) -> str:
        return capfirst(super().get_field_label(field_name, field))


class BodyInspect(Inspect):
    """Show a body with its current and past terms of reference, appointments and members."""

    page_title = "Committee or board"

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        self.verbose_name = "committee and board"  # For the "Back to … list" link.
        body, today = self.instance, timezone.localdate()
        by = Person.objects.filter(user=self.request.user).first()
        appointments = body.appointments.select_related("person__user").order_by("-valid_from", "post")
        return super().get_context_data(
            terms=[(each, " ".join(_describe_terms(each))) for each in body.terms.order_by("-valid_from")],
            appointments=[(each, _access_problem(each, today)) for each in appointments],
            memberships=body.memberships.select_related("person").order_by("-valid_from", "seat"),
            today=today,
            has_clerk=permissions.has_clerk(body, today),
            may_keep=by is not None and not appointment_actions.validate_register_access(by=by, body=body),
            history=timeline.of_body(body),
            available_actions=action_registry.get_available("body", body, by),
            plans=[(each, action_registry.get_available("plan", each, by)) for each in body.planned_decisions.all()],
            **kwargs,
        )


def _access_problem(appointment: Appointment, today: date) -> str:
    """Return the reason why the holder cannot act in this post, if any. Responders use their own page."""
    is_over = appointment.valid_to is not None and appointment.valid_to < today
    return "" if is_over or appointment.post == Post.RESPONDER else permissions.get_access_error(appointment.person)


class RegisterForm(WagtailAdminModelForm):
    """Saves through an action, which writes a ledger entry in the name of the current user."""

    def _post_clean(self) -> None:
        super()._post_clean()
        for reason in registers.validate_record(row=self.instance, by=self._by()):
            self.add_error("user" if "user" in self.fields else None, reason)

    def save(self, commit: bool = True) -> Any:
        return self.entered()

    def entered(self) -> Any:
        return registers.save_record(row=self.instance, by=self._by())

    def _by(self) -> Person:
        return Person.objects.get(user=self.for_user)


class BodyForm(RegisterForm):
    slug = forms.SlugField(
        label="Slug",
        required=False,
        max_length=Body._meta.get_field("slug").max_length,
        help_text="The last part of the public URL, such as “send-board”. Leave blank to generate it from the name.",
    )
    official_record_url = forms.URLField(label="Official record URL", required=False, assume_scheme="https")
    is_respelt = forms.BooleanField(
        label="This is a spelling correction",
        required=False,
        help_text="Tick to correct the name on past decisions too. Otherwise they keep the previous name.",
    )

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        if self.instance.pk is None:
            del self.fields["is_respelt"]

    def clean_slug(self) -> str:
        if slug := self.cleaned_data["slug"] or slugify(self.cleaned_data.get("name", "")):
            return slug
        raise forms.ValidationError(
            "Enter a slug. The name has no letters or numbers to generate one from.", code="required"
        )

    def entered(self) -> Body:
        return registers.save_record(
            row=self.instance, by=self._by(), is_respelt=self.cleaned_data.get("is_respelt", False)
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
    inspect_view_fields = ["about", "how_to_attend", "official_record", "official_record_url", "modern_gov_id"]
    edit_handler = ObjectList(
        [
            FieldPanel("name"),
            FieldPanel("is_respelt"),
            FieldPanel("slug"),
            FieldPanel("about"),
            FieldPanel("how_to_attend"),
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
        return ", ".join(each.person.name for each in body.appointments_today if each.post == post) or "None"


class PersonInspect(Inspect):
    page_title = "Person"

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        person = self.instance
        return super().get_context_data(
            appointments=person.appointments.select_related("body").order_by("-valid_from"),
            memberships=person.memberships.select_related("body").order_by("-valid_from"),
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
        return "; ".join(str(each.body) for each in person.memberships_today) or "None"


class DecisionInspect(Inspect):
    """Show a decision with its later status and available actions."""

    page_title = "Decision"

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        decision = self.instance
        by = Person.objects.filter(user=self.request.user).first()
        parts = [("decision", decision)]
        parts += [("condition", each) for each in (*decision.conditions.all(), *_conditions_discharged_by(decision))]
        parts += [("call-in", each) for each in decision.call_ins.all()]
        status = follow_up.for_decision(decision)
        return super().get_context_data(
            found=status,
            since=follow_up.describe(status),
            available_actions=[
                (part, possible) for kind, part in parts if (possible := action_registry.get_available(kind, part, by))
            ],
            **kwargs,
        )


def _conditions_discharged_by(decision: Decision) -> QuerySet[Condition]:
    return Condition.objects.filter(discharge=decision)


class DecisionAdmin(GovernanceModelAdmin):
    model = Decision
    base_url_path = "governance/decisions"
    menu_icon = "clipboard-list"
    permission_helper_class = ReadOnlyPermissions
    history_view_enabled = False
    verbs = ("inspect",)
    list_display = ("title", "body_name", "outcome", "decided", "status")
    ordering = ("-decided_on", "-pk")
    list_filter = ("body", "outcome", "decided_on")
    list_select_related = ("body", "confirmation", "replaced_by")
    search_fields = ("title", "wording", "minute_number")
    inspect_view_class = DecisionInspect
    inspect_template_name = "governance/admin/decisions/decision.html"

    def get_queryset(self, request: HttpRequest) -> QuerySet[Decision]:
        return super().get_queryset(request).with_fate()

    def decided(self, decision: Decision) -> str:
        return format_date(decision.decided_on) if decision.decided_on else decision.date_stated or "not stated"

    decided.admin_order_field = "decided_on"  # type: ignore[attr-defined]

    def status(self, decision: Decision) -> str:
        if hasattr(decision, "replaced_by"):
            return "Re-recorded"
        if decision.taken_back:
            return f"{decision.taken_back[0].upper()}{decision.taken_back[1:]}"
        if decision.basis == Basis.IMPORTED:
            return "Imported"
        return "Confirmed" if decision.is_settled else "Awaiting sign-off"


class RouteInspect(Inspect):
    """Show a route with its stages in order."""

    page_title = "Approval route"

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        by = get_current_person(self.request)
        stages = [
            (
                each,
                _join_outcomes(each.accepts),
                action_registry.get_available("route-stage", each, by, names=("remove",)),
            )
            for each in self.instance.stages.current()
        ]
        taken_off = self.instance.stages.exclude(taken_off_on=None).select_related("body").order_by("taken_off_on")
        may_keep = self.permission_helper.user_can_edit_obj(self.request.user, self.instance)
        return super().get_context_data(stages=stages, taken_off=taken_off, may_keep=may_keep, **kwargs)


def _join_outcomes(outcomes: list[str]) -> str:
    return " or ".join(Outcome(each).label.lower() for each in outcomes)


class RouteAdmin(GovernanceModelAdmin):
    """Approval routes. An approval round in progress keeps its own copy of the route."""

    model = Route
    base_url_path = "governance/routes"
    menu_icon = "arrow-right-full"
    list_display = ("name", "stage_names")
    search_fields = ("name",)
    inspect_view_class = RouteInspect
    inspect_template_name = "governance/admin/bodies/route.html"
    edit_handler = ObjectList([FieldPanel("name"), FieldPanel("assumption")], base_form_class=RegisterForm)

    def get_queryset(self, request: HttpRequest) -> QuerySet[Route]:
        return super().get_queryset(request).prefetch_related(Prefetch("stages", RouteStage.objects.current()))

    @display(description="Stages")
    def stage_names(self, route: Route) -> str:
        return ", then ".join(str(stage.body) for stage in route.stages.all())


class RouteStageForm(RegisterForm):
    accepts = forms.MultipleChoiceField(
        choices=OUTCOMES,
        widget=forms.CheckboxSelectMultiple(),
        label="Outcomes needed to proceed",
        help_text="Leave empty for a workshop, which takes no vote.",
        required=False,
    )

    def clean_accepts(self) -> list[str]:
        if self.cleaned_data.get("purpose") == RouteStage.Purpose.WORKSHOP:
            # The model needs a value, but nothing reads it for a workshop.
            return [Outcome.NOTED]
        if not self.cleaned_data["accepts"]:
            raise forms.ValidationError("Select at least one outcome.", code="required")
        return self.cleaned_data["accepts"]

    def _get_validation_exclusions(self) -> set[str]:
        """Include `taken_off_on` in the uniqueness check, so that a removed stage's number can be reused."""
        return super()._get_validation_exclusions() - {"taken_off_on"}


class RouteStageAdmin(GovernanceModelAdmin):
    model = RouteStage
    base_url_path = "governance/route-stages"
    menu_icon = "arrow-right-full"
    list_display = ("route", "number", "body", "purpose", "taken_off_on")
    list_filter = ("route",)
    ordering = ("route", "number")
    inspect_view_fields = [
        "route", "number", "body", "purpose", "accepts", "notice_days", "effective_after_days", "amending",
    ]  # fmt: skip
    edit_handler = ObjectList(
        [
            FieldPanel("route"),
            FieldPanel("number"),
            FieldPanel("body"),
            FieldPanel("purpose"),
            FieldPanel("accepts"),
            FieldPanel("notice_days"),
            FieldPanel("effective_after_days"),
            FieldPanel("amending"),
        ],
        base_form_class=RouteStageForm,
    )
