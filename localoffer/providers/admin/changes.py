"""Admin views for moderating providers' changes field by field, and for choosing which fields take effect at once."""

import json
from dataclasses import dataclass
from typing import Any

from django import forms
from django.core.exceptions import PermissionDenied
from django.db.models import QuerySet
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import URLPattern, path, reverse
from django.utils.functional import cached_property
from django.views.generic import TemplateView, View
from django.views.generic.detail import SingleObjectMixin
from wagtail.admin import messages
from wagtail.admin.filters import WagtailFilterSet
from wagtail.admin.panels import FieldPanel, ObjectList
from wagtail.admin.ui.tables import BooleanColumn, Column, TitleColumn
from wagtail.admin.views import generic
from wagtail.admin.viewsets.model import ModelViewSet
from wagtail.admin.widgets import AdminAutoHeightTextInput

from localoffer.admin_base.tables import DayColumn
from localoffer.admin_base.views import AdminScreen, ToDoFilter, WorkListViewSet
from localoffer.exceptions import ActionError
from localoffer.models import ChangeRule, Patch, PatchRow, RowState
from localoffer.providers import editable_fields
from localoffer.providers.actions import changes
from localoffer.providers.admin.links import url_for_listing
from localoffer.providers.diff import Piece, marked
from localoffer.providers.editable_fields import Change
from localoffer.providers.forms.change import FieldForm
from localoffer.providers.preview import preview_page

TAKE, AMEND, REFUSE, LATER = RowState.TAKEN.value, RowState.AMENDED.value, RowState.REFUSED.value, ""
ACTS = [(TAKE, "Accept"), (AMEND, "Accept with edits"), (REFUSE, "Reject"), (LATER, "Decide later")]


class ChangeFilter(ToDoFilter):
    """Those that wait; those that took effect at once and that nobody has looked at."""

    def __init__(self) -> None:
        super().__init__([("waiting", "Awaiting review"), ("seen", "Published automatically, not yet checked")])

    def filter(self, qs: QuerySet, value: str) -> QuerySet:
        if not value:
            return qs
        found = Patch.objects.waiting() if value == "waiting" else Patch.objects.needing_check()
        return qs.filter(pk__in=found.order_by().values("pk")).order_by("harm", "sent_at", "pk")


class ChangeFilterSet(WagtailFilterSet):
    to_do = ChangeFilter()

    class Meta:
        model = Patch
        fields: list[str] = []


class ChangeIndexView(generic.IndexView):
    """The work list. What is a provider's draft alone is nobody else's."""

    page_title = "Change requests"

    def get_base_queryset(self) -> QuerySet:
        return Patch.objects.sent().work_first().select_related("service", "provider").prefetch_related("rows")


class RowForm(forms.Form):
    """What a moderator decides about one row. `live` is what they read, sent back."""

    act = forms.ChoiceField(label="Decision", choices=ACTS, required=False, widget=forms.RadioSelect)
    reason = forms.CharField(
        label="Reason",
        required=False,
        max_length=2_000,
        widget=AdminAutoHeightTextInput,
        help_text="Required if you reject or edit the change. The provider will see it.",
    )
    live = forms.JSONField(required=False, widget=forms.HiddenInput)


@dataclass(frozen=True, slots=True)
class Shown:
    """One row on the screen. `moved` says that the listing changed since the provider saw it."""

    row: PatchRow
    old: str
    pieces: list[Piece]
    live: str
    moved: bool
    waits: bool
    taken: str
    form: RowForm | None = None
    amend: FieldForm | None = None


class OnChanges(AdminScreen, SingleObjectMixin):
    """A change that was sent."""

    model = Patch
    header_icon = "edit"
    permission_required = "change"
    index_url_name = ""
    detail_url_name = ""
    preview_url_name = ""
    seen_url_name = ""

    def get_queryset(self) -> QuerySet:
        return Patch.objects.sent().select_related("service", "provider")

    def get_page_title(self) -> str:
        return self.object.service.name

    def get_page_subtitle(self) -> str:
        return "Change request"

    def way_here(self) -> list[tuple[str, str]]:
        return [(reverse(self.index_url_name), "Change requests")]


class ChangeView(OnChanges, TemplateView):
    """Each field: what it was, what the provider would have, what stands there now if that is something else; to be
    taken, taken with other words, refused or left for later."""

    template_name = "localoffer/admin/providers/change.html"

    def setup(self, request: HttpRequest, *args: Any, **kwargs: Any) -> None:
        super().setup(request, *args, **kwargs)
        self.object = get_object_or_404(self.get_queryset(), pk=kwargs["pk"])
        self.service = editable_fields.with_parts(self.object.service_id)
        self.problem = ""

    def shown(self, data: Any = None) -> list[Shown]:
        found = []
        for row in self.object.rows.all():
            live = editable_fields.read(self.service, row.key)
            waits = row.state == RowState.WAITING
            old, new = editable_fields.shown(row.key, row.based_on), editable_fields.shown(row.key, row.proposed)
            shown = Shown(
                row=row,
                old=old,
                pieces=marked(old, new),
                live=editable_fields.shown(row.key, live),
                moved=waits and not editable_fields.same(live, row.based_on),
                waits=waits,
                taken=editable_fields.shown(row.key, row.taken),
                form=self._form(row, live, data) if waits else None,
                amend=self._amend(row, data) if waits and _can_be_amended(row) else None,
            )
            found.append(shown)
        return found

    def _form(self, row: PatchRow, live: Any, data: Any) -> RowForm:
        form = RowForm(data, prefix=f"row-{row.pk}", initial={"live": live, "act": LATER})
        if not _can_be_amended(row):
            form.fields["act"].choices = [act for act in ACTS if act[0] != AMEND]  # type: ignore[attr-defined]
        return form

    def _amend(self, row: PatchRow, data: Any) -> FieldForm:
        """The field as the form asks for it, beginning with the provider's words. It is bound where other words were
        chosen, or written."""

        def form(given: Any) -> FieldForm:
            said = {row.key: row.proposed}
            change = Change(editable_fields.field_of(row.key), row.key, row.label)
            return FieldForm([change], self.service, said, given, seen=said, prefix=f"amend-{row.pk}")

        if data is None:
            return form(None)
        written = form(data)
        is_chosen = data.get(f"row-{row.pk}-act") == AMEND
        is_other = written.is_valid() and not editable_fields.same(written.given.get(row.key), row.proposed)
        return written if is_chosen or is_other else form(None)

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        rows = kwargs.pop("rows", None) or self.shown()
        harmless = not any(each.waits for each in rows)
        sender = self.object.provider
        is_theirs = sender is not None and sender.listings().filter(pk=self.object.service_id).exists()
        return super().get_context_data(
            rows=rows,
            problem=self.problem,
            is_theirs=is_theirs,
            listing_url=url_for_listing(self.object.service, self.request.user),
            waits=not harmless,
            preview_url=reverse(self.preview_url_name, args=(self.object.pk,)),
            seen_url=reverse(self.seen_url_name, args=(self.object.pk,)),
            to_look_at=Patch.objects.needing_check().filter(pk=self.object.pk).exists(),
            **kwargs,
        )

    def post(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        if not request.user.is_authenticated:
            raise PermissionDenied
        data = request.POST.copy()
        if "all" in data:
            for row in self.object.in_state(RowState.WAITING):
                data[f"row-{row.pk}-act"] = TAKE
        rows = self.shown(data)
        late = [each.row.label for each in rows if not each.waits and data.get(f"row-{each.row.pk}-act")]
        if late:
            self.problem = f"{', '.join(late)}: someone else has already reviewed this. Check the remaining changes."
        choices = None if late else self._choices(rows)
        if choices is not None:
            try:
                changes.decide(patch=self.object, choices=choices, by=request.user)
            except ActionError as refused:
                self.problem = str(refused)
            else:
                messages.success(
                    request, "Decisions saved. We will email the provider when all their changes have been reviewed."
                )
                is_left = self.object.in_state(RowState.WAITING).exists()
                return redirect(
                    reverse(self.detail_url_name, args=(self.object.pk,)) if is_left else reverse(self.index_url_name)
                )
        return self.render_to_response(self.get_context_data(rows=self._after(rows)))

    def _choices(self, rows: list[Shown]) -> dict[int, changes.Choice] | None:
        """What was chosen for each row that waits; None where something is not right."""
        choices, is_valid = {}, True
        for each in rows:
            if each.form is None:
                continue
            is_valid &= each.form.is_valid()
            act = each.form.cleaned_data.get("act", "")
            if act == AMEND:
                is_valid &= each.amend is not None and each.amend.is_valid()
            elif act != RowState.REFUSED and each.amend is not None and each.amend.is_bound:
                self.problem = (
                    f"{each.row.label}: you edited this change. Choose “Accept with edits” to use your version."
                )
                is_valid = False
            if act and is_valid:
                choices[each.row.pk] = self._choice(each, act)
        return choices if is_valid else None

    def _after(self, rows: list[Shown]) -> list[Shown]:
        """The same rows; where the listing was changed meanwhile, the form holds what the moderator reads now."""
        for each in rows:
            if each.form is not None:
                data = each.form.data.copy()  # type: ignore[attr-defined]  # a QueryDict
                data[f"{each.form.prefix}-live"] = json.dumps(editable_fields.read(self.service, each.row.key))
                each.form.data = data
        return rows

    @staticmethod
    def _choice(shown: Shown, act: str) -> changes.Choice:
        assert shown.form is not None
        given = shown.form.cleaned_data
        value = shown.amend.given[shown.row.key] if act == AMEND and shown.amend else None
        return changes.Choice(RowState(act), given.get("live"), value, given["reason"])


def _can_be_amended(row: PatchRow) -> bool:
    """Other words can be taken in place of what a form asked for; what is pressed or taken away is so or not."""
    return row.proposed is not None and bool(editable_fields.field_of(row.key).page)


class ChangePreviewView(OnChanges, View):
    """The listing's page as families would see it if all that waits were taken."""

    def get(self, request: HttpRequest, pk: int) -> HttpResponse:
        patch = get_object_or_404(self.get_queryset(), pk=pk)
        values = {row.key: row.proposed for row in patch.in_state(RowState.WAITING)}
        return preview_page(
            request, editable_fields.preview(editable_fields.with_parts(patch.service_id), values), base="admin"
        )


class ChangeSeenView(OnChanges, View):
    """Notes that somebody looked at what took effect at once."""

    def post(self, request: HttpRequest, pk: int) -> HttpResponse:
        if not request.user.is_authenticated:
            raise PermissionDenied
        changes.look_at(patch=get_object_or_404(self.get_queryset(), pk=pk), by=request.user)
        messages.success(request, "Marked as checked.")
        return redirect(reverse(self.index_url_name))


class ChangeViewSet(WorkListViewSet):
    """Changes come from providers and are never deleted here."""

    model = Patch
    name = "changes"
    icon = "edit"
    menu_label = "Change requests"
    index_view_class = ChangeIndexView
    form_fields = ["role"]
    leads_to = ("index", "detail", "preview", "seen")
    filterset_class = ChangeFilterSet

    @cached_property
    def list_display(self) -> list[Column]:
        return [
            TitleColumn("service", label="Listing", url_name=self.get_url_name("detail")),
            Column("what", label="Fields", accessor=_what),
            Column("state", label="Status", accessor=_state),
            Column("provider", label="Provider", classname="on-wide-screens"),
            DayColumn("sent_at", label="Sent", sort_key="sent_at"),
        ]

    def get_urlpatterns(self) -> list[URLPattern]:
        return [
            path("", self.index_view, name="index"),
            path("results/", self.index_results_view, name="index_results"),
            path("<int:pk>/", self.screen(ChangeView), name="detail"),
            path("<int:pk>/preview/", self.screen(ChangePreviewView), name="preview"),
            path("<int:pk>/seen/", self.screen(ChangeSeenView), name="seen"),
        ]


def _what(patch: Patch) -> str:
    return ", ".join(dict.fromkeys(row.label for row in patch.rows.all()))


def _state(patch: Patch) -> str:
    waits = sum(row.state == RowState.WAITING for row in patch.rows.all())
    if waits:
        return f"{waits} to review"
    at_once = any(row.state == RowState.AT_ONCE for row in patch.rows.all())
    return "Published automatically, not yet checked" if at_once and not patch.seen_at else "Reviewed"


class ChangeRuleViewSet(ModelViewSet):
    model = ChangeRule
    name = "change_rules"
    icon = "tasks"
    menu_label = "Change rules"
    add_to_admin_menu = False
    copy_view_enabled = False
    inspect_view_enabled = False
    list_per_page = 50
    list_display = [
        "name",
        BooleanColumn("at_once", label="Published without review"),
        BooleanColumn("at_once_if_trusted", label="For trusted providers"),
    ]
    edit_handler = ObjectList([FieldPanel("at_once"), FieldPanel("at_once_if_trusted")])
