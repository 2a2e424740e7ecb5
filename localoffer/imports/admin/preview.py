"""The admin view of an import's preview or results, with the decisions that apply to the whole import."""

from typing import Any
from uuid import UUID

from django import forms
from django.core.paginator import Paginator
from django.db.models import QuerySet
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.template.defaultfilters import pluralize
from django.urls import reverse
from django.utils.functional import cached_property
from django.views.generic import TemplateView
from django.views.generic.detail import SingleObjectMixin
from wagtail.admin import messages

from localoffer.imports import tasks
from localoffer.imports.actions.apply import PlanStateError, set_row_choice
from localoffer.imports.actions.plan import (
    compute_digest,
    has_many_missing,
    is_empty,
    refresh_plan,
)
from localoffer.imports.admin.base import ProgressMixin, get_plan_title
from localoffer.imports.admin.confirm import apply_plan, describe_effects
from localoffer.imports.forms import SUGGESTIONS_LABEL
from localoffer.imports.preview.categories import IGNORE, NO_MATCH
from localoffer.imports.preview.presenters import FIGURES, Headline, present_rows
from localoffer.imports.sections import Section, describe_outcomes, get_sections, summarize_schools
from localoffer.lib.tokens import digest
from localoffer.listings.edits.consent import MAX_BASIS_LENGTH
from localoffer.models import Choice, ImportPlan, Outcome, PlanRow, PlanState, RowKind, Term
from localoffer.models.imports import PlanRowQuerySet
from localoffer.ui.views import BaseAdminView
from signpost.screens.action_view import Crumb
from signpost.transactions import batch_transaction, batched, update_in_batches

HIDE = "hide"
PUBLISH = "publish"
PAGE_SIZE = 25
# Any more duplicates are decided in their own section of the table.
MAX_DUPLICATE_QUESTIONS = 20


class PlanView(ProgressMixin, BaseAdminView, SingleObjectMixin, TemplateView):
    """Preview an import and choose its changes, or show the results once it is applied."""

    model = ImportPlan
    queryset = ImportPlan.objects.select_related("source", "made_by", "applied_by", "undone_by")
    permission_required = "change"
    template_name = "localoffer/admin/imports/plan.html"

    def setup(self, request: HttpRequest, *args: Any, **kwargs: Any) -> None:
        super().setup(request, *args, **kwargs)
        self.object = self.get_object()

    def get_page_title(self) -> str:
        return get_plan_title(self.object)

    def get_page_subtitle(self) -> str:
        return self.object.get_state_display()

    def get_crumbs(self) -> list[Crumb]:
        return [("Imports", reverse("imports:index"))]

    @cached_property
    def sections(self) -> dict[str, Section]:
        return get_sections(self.object)

    @cached_property
    def headline(self) -> Headline:
        return Headline(self.object)

    @property
    def has_decisions(self) -> bool:
        plan = self.object
        return plan.state == PlanState.WAITING and not (plan.is_for_schools or plan.is_bulk_change)

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        rows = self.object.rows.all()
        is_done = self.object.state in (PlanState.APPLIED, PlanState.UNDONE)
        counts = {code: section.select(rows).count() for code, section in self.sections.items()}
        skipped = rows.filter(outcome=Outcome.LEFT)
        if self.object.is_for_schools:  # new and closed schools are always offered again
            skipped = skipped.filter(kind=RowKind.CHANGE)
        show = self.get_active_tab(counts)
        selected = self.sections[show].select(rows)
        without = self.request.GET.get("without", "")
        if without in self.headline.lacking:
            selected = selected.filter(pk__in=self.headline.lacking[without])
            kwargs["without"] = FIGURES.get(without, without)
        page = Paginator(selected.problems_first(), PAGE_SIZE).get_page(self.request.GET.get("page"))
        if self.has_decisions:
            duplicates = list(rows.probable_duplicates()[:MAX_DUPLICATE_QUESTIONS])
            kwargs["asked_rows"] = duplicates
            kwargs["duplicates"] = present_rows(self.object, duplicates)
            kwargs["duplicate_count"] = counts["duplicates"]
            if "form" not in kwargs:
                kwargs["form"] = DecisionsForm(plan=self.object)
        if self.object.state == PlanState.WAITING:
            kwargs["effects"] = describe_effects(self.object)
            kwargs["effects_digest"] = compute_digest(kwargs["effects"])
        tabs = [(code, self.sections[code].label, count, code == show) for code, count in counts.items() if count]
        return super().get_context_data(
            rows=page,
            shown=present_rows(self.object, page),
            has_facts=any(row.facts for row in page),
            headline=self.headline,
            tabs=tabs,
            show=show,
            hint=self.sections[show].hint,
            school_counts=self.object.is_for_schools and summarize_schools(self.object),
            waits=self.object.state == PlanState.WAITING,
            is_done=is_done,
            has_no_changes=is_done and is_empty(self.object) and not self.object.is_for_schools,
            can_ask_again=is_done and not self.object.is_bulk_change and skipped.exists(),
            is_left=rows.filter(outcome=Outcome.NOT_UNDONE).exists(),
            misses_much=self.object.state == PlanState.WAITING and has_many_missing(self.object),
            outcomes=describe_outcomes(self.object),
            **kwargs,
        )

    def get_active_tab(self, counts: dict[str, int]) -> str:
        requested = self.request.GET.get("show", "")
        return (
            requested if requested in self.sections else next((code for code, count in counts.items() if count), "add")
        )

    def post(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        if self.object.state != PlanState.WAITING:
            messages.error(request, "This import is no longer awaiting review.")
            return redirect("imports:plan", self.object.pk)
        data = request.POST
        should_apply = "apply" in data
        if should_apply and self._is_out_of_date():
            messages.error(request, "Nothing was saved, because someone changed this import. Check it again.")
            return redirect(request.get_full_path())
        show = data.get("show", "")
        _save_choices(self.object.rows.filter(pk__in=data.getlist("row")), data)
        if data.get("all") and show in self.sections:
            _choose_all(self.sections[show].select(self.object.rows.all()), accept=data["all"] == "take")
        ImportPlan.objects.filter(pk=self.object.pk).update(is_in_hand=True)
        if self.has_decisions and "decisions" in data:
            form = DecisionsForm(data, plan=self.object)
            if not form.is_valid():
                messages.error(request, "Your answers could not be saved. Correct the error under Decisions.")
                return self.render_to_response(self.get_context_data(form=form))
            form.save()
            if form.changes_rows and tasks.should_queue_changes(self.object):
                tasks.enqueue_refresh(self.object, then_applied_by=request.user if should_apply else None)
                return redirect(self._get_next_url())
            if form.changes_rows:
                refresh_plan(self.object)
        if should_apply:
            self._apply()
        elif "go" not in data:
            messages.success(request, "Your choices have been saved.")
        return redirect(self._get_next_url())

    def _is_out_of_date(self) -> bool:
        current = compute_digest(describe_effects(self.object))
        return self.request.POST.get("effects", current) != current

    def _apply(self) -> None:
        try:
            apply_plan(self.request, self.object)
        except PlanStateError as error:
            messages.error(self.request, str(error))

    def _get_next_url(self) -> str:
        data = self.request.POST
        if "go" in data:
            return f"{self.request.path}?{data['go'].removeprefix('?')}#rows-section"
        return self.request.path if "apply" in data else self.request.get_full_path()


def _choose_all(rows: PlanRowQuerySet, *, accept: bool) -> None:
    """Accept or skip all `rows`. Conflicts with local edits can only be accepted individually."""
    update_in_batches(rows, choice=Choice.TAKE if accept else Choice.LEAVE, same_as=None)
    changed = []
    for row in rows.filter(kind=RowKind.CHANGE).iterator():
        set_row_choice(
            row,
            choice=row.choice,
            taken={difference["key"] for difference in row.differences if accept and not difference["guard"]},
        )
        changed.append(row)
    for batch in batched(changed, 200):
        with batch_transaction():
            PlanRow.objects.bulk_update(batch, ["differences"])


def _save_choices(rows: QuerySet[PlanRow], data: Any) -> None:
    chosen = []
    for row in rows:
        choice = data.get(f"choice-{row.pk}", Choice.TAKE)
        same_as = None
        if choice not in Choice.values:
            known = {duplicate["id"] for duplicate in row.duplicates if not duplicate.get("in_file")}
            choice, same_as = (Choice.SAME, UUID(choice)) if choice in known else (Choice.LEAVE, None)
        set_row_choice(row, choice=choice, taken=set(data.getlist(f"take-{row.pk}")), same_as=same_as)
        chosen.append(row)
    PlanRow.objects.bulk_update(chosen, ["choice", "same_as", "differences"], batch_size=200)


class DecisionsForm(forms.Form):
    accepts_suggestions = forms.BooleanField(label=SUGGESTIONS_LABEL, required=False)
    consent = forms.ChoiceField(
        label="Have they all agreed to be shown on this site?",
        choices=[(HIDE, "No, or not sure: keep them hidden"), (PUBLISH, "Yes: publish their details")],
        widget=forms.RadioSelect,
        required=False,
    )
    consent_basis = forms.CharField(
        label="If yes, how did they agree?",
        max_length=MAX_BASIS_LENGTH,
        required=False,
        help_text="For example, “Ticked the box on our directory’s sign-up form”.",
    )

    def __init__(self, data: Any = None, *, plan: ImportPlan) -> None:
        initial = {
            "accepts_suggestions": plan.accepts_suggestions,
            "consent": PUBLISH if plan.consent_basis else HIDE,
            "consent_basis": plan.consent_basis,
        }
        super().__init__(data, initial=initial)
        self.plan = plan
        commonest_first = sorted(plan.categories.values(), key=lambda question: (-question["count"], question["name"]))
        self.questions = {f"category-{digest(question['name'])}": question for question in commonest_first}
        choices = _get_category_choices()
        for name, question in self.questions.items():
            count = question["count"]
            self.fields[name] = forms.ChoiceField(
                label=question["name"],
                choices=choices,
                initial=question["answer"],
                required=False,
                help_text=f"{count:,} listing{pluralize(count, ':,s such as')} {question['example']}",
            )

    @property
    def category_fields(self) -> list[forms.BoundField]:
        return [self[name] for name in self.questions]

    @property
    def changes_rows(self) -> bool:
        """Whether the rows must be compared again."""
        return bool(set(self.changed_data) - {"consent", "consent_basis"})

    def clean_consent_basis(self) -> str:
        if self.cleaned_data.get("consent") != PUBLISH:
            return ""
        if not self.cleaned_data["consent_basis"]:
            raise forms.ValidationError("Enter how they agreed, or keep them hidden.", code="consent_details_required")
        return str(self.cleaned_data["consent_basis"])

    def save(self) -> None:
        for name, question in self.questions.items():
            question["answer"] = self.cleaned_data[name]
        self.plan.accepts_suggestions = self.cleaned_data["accepts_suggestions"]
        self.plan.consent_basis = self.cleaned_data["consent_basis"]
        self.plan.save(update_fields=["categories", "accepts_suggestions", "consent_basis"])


def _get_category_choices() -> list[tuple[str, Any]]:
    choices: list[tuple[str, Any]] = [(NO_MATCH, "No single match"), (IGNORE, "Ignore this category")]
    for vocabulary, label in (("topic", "Topics"), ("need", "Needs")):
        terms = Term.objects.of(vocabulary)
        choices.append((label, [(f"{vocabulary}:{term.code}", term.public_name) for term in terms]))
    return choices
