"""List, add and edit stakeholder groups, engagements and feedback themes."""

from collections.abc import Callable
from functools import partial
from typing import Any

from django.db.models import Count, Q, QuerySet
from django.forms import Form
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from django.urls import reverse

from governance import permissions
from governance.admin.base import (
    Crumb,
    form_view,
    get_blocking_errors,
    get_current_person,
    read_only_view,
    render_admin,
)
from governance.admin.coproduction import forms
from governance.admin.form_pages import post_data, process_form
from governance.audit import timeline
from governance.coproduction import actions, selectors
from governance.models import Edition, Engagement, FeedbackTheme, Person, StakeholderGroup
from governance.redaction.permissions import private_pages
from governance.states import EditionState

OPEN_STATES = (EditionState.DRAFTING, EditionState.IN_GOVERNANCE)


@read_only_view
def index(request: HttpRequest) -> HttpResponse:
    """List current drafts, and any other edition that has a record."""
    themes = Q(feedback_themes__is_removed=False)
    counted = _editions(request).annotate(
        engagement_count=Count("engagements", filter=Q(engagements__is_removed=False), distinct=True),
        theme_count=Count("feedback_themes", filter=themes, distinct=True),
        unanswered_count=Count("feedback_themes", filter=themes & Q(feedback_themes__response_type=""), distinct=True),
    )
    editions = counted.filter(Q(state__in=OPEN_STATES) | Q(engagement_count__gt=0) | Q(theme_count__gt=0))
    return render_admin(request, "coproduction/index", "Engagement and feedback", editions=editions.order_by("-pk"))


@read_only_view
def record(request: HttpRequest, pk: int) -> HttpResponse:
    edition = get_object_or_404(_editions(request), pk=pk)
    return render_admin(
        request,
        "coproduction/record",
        f"Co-production: {edition}",
        _index_crumb(),
        edition=edition,
        record=selectors.get_record(edition),
        not_engaged=selectors.groups_not_engaged(edition),
        can_edit=not get_blocking_errors(
            actions.validate_lead_officer, edition=edition, by=get_current_person(request)
        ),
        is_public=selectors.has_public_record(edition),
        history=timeline.of_coproduction(edition),
    )


@form_view
def add_engagement(request: HttpRequest, by: Person | None, pk: int) -> HttpResponse:
    edition = get_object_or_404(_editions(request), pk=pk)
    data = forms.EngagementForm(post_data(request), initial={"group": request.GET.get("group")})
    save = partial(actions.save_engagement, edition=edition)
    return _edit_record(request, by, edition, data, save, title="Log engagement", success="Engagement logged.")


@form_view
def edit_engagement(request: HttpRequest, by: Person | None, pk: int) -> HttpResponse:
    engagement = _engagement(request, pk)
    data = forms.EngagementForm(post_data(request), engagement=engagement)
    save = partial(actions.save_engagement, edition=engagement.edition, engagement=engagement)
    return _edit_record(request, by, engagement.edition, data, save, title="Edit engagement")


@form_view
def remove_engagement(request: HttpRequest, by: Person | None, pk: int) -> HttpResponse:
    engagement = _engagement(request, pk)
    return _edit_record(
        request,
        by,
        engagement.edition,
        forms.RemovalForm(post_data(request)),
        partial(actions.remove_engagement, engagement=engagement),
        title=f"Remove engagement with {engagement}",
        button="Remove engagement",
        success="Engagement removed.",
    )


@form_view
def add_theme(request: HttpRequest, by: Person | None, pk: int) -> HttpResponse:
    edition = get_object_or_404(_editions(request), pk=pk)
    data = forms.ThemeForm(post_data(request), edition=edition)
    save = partial(actions.save_theme, edition=edition)
    return _edit_record(request, by, edition, data, save, title="Add theme", success="Theme added.")


@form_view
def edit_theme(request: HttpRequest, by: Person | None, pk: int) -> HttpResponse:
    theme = _theme(request, pk)
    data = forms.ThemeForm(post_data(request), edition=theme.edition, theme=theme)
    save = partial(actions.save_theme, edition=theme.edition, theme=theme)
    return _edit_record(request, by, theme.edition, data, save, title="Edit theme")


@form_view
def respond_to_theme(request: HttpRequest, by: Person | None, pk: int) -> HttpResponse:
    theme = _theme(request, pk)
    data = forms.ResponseForm(post_data(request), theme=theme, hidden_pages=private_pages(request.user))
    save = partial(actions.respond_to_theme, theme=theme)
    return _edit_record(request, by, theme.edition, data, save, title=f"Respond to theme: {theme}")


@form_view
def remove_theme(request: HttpRequest, by: Person | None, pk: int) -> HttpResponse:
    theme = _theme(request, pk)
    return _edit_record(
        request,
        by,
        theme.edition,
        forms.RemovalForm(post_data(request)),
        partial(actions.remove_theme, theme=theme),
        title=f"Remove theme: {theme}",
        button="Remove theme",
        success="Theme removed.",
    )


@read_only_view
def groups(request: HttpRequest) -> HttpResponse:
    return render_admin(
        request,
        "coproduction/groups",
        "Stakeholder groups",
        groups=StakeholderGroup.objects.all(),
        can_edit=not get_blocking_errors(permissions.validate_partnership_officer, by=get_current_person(request)),
    )


@form_view
def edit_group(request: HttpRequest, by: Person, pk: int | None = None) -> HttpResponse:
    """Add a group, or edit the one given."""
    group = None if pk is None else get_object_or_404(StakeholderGroup, pk=pk)
    return process_form(
        request,
        forms.GroupForm(post_data(request), group=group),
        partial(actions.save_group, group=group, by=by),
        title="Edit stakeholder group" if group else "Add stakeholder group",
        crumbs=[("Stakeholder groups", reverse("coproduction_admin:groups"))],
        blocking_errors=get_blocking_errors(permissions.validate_partnership_officer, by=by),
        success="Group saved.",
    )


def _edit_record(
    request: HttpRequest,
    by: Person | None,
    edition: Edition,
    data: Form,
    action: Callable[..., Any],
    *,
    title: str,
    button: str = "Save",
    success: str = "Changes saved.",
) -> HttpResponse:
    """Pass a valid form's fields to `action` and return to the record, or show the form."""
    return process_form(
        request,
        data,
        partial(action, by=by),
        title=title,
        crumbs=[_index_crumb(), (str(edition), reverse("coproduction_admin:record", args=[edition.pk]))],
        blocking_errors=get_blocking_errors(actions.validate_lead_officer, edition=edition, by=by),
        button=button,
        success=success,
    )


def _editions(request: HttpRequest) -> QuerySet[Edition]:
    """Return the editions that are not private to this user."""
    return Edition.objects.exclude(page__in=private_pages(request.user)).select_related("document__overseen_by")


def _engagement(request: HttpRequest, pk: int) -> Engagement:
    return get_object_or_404(Engagement, pk=pk, is_removed=False, edition__in=_editions(request))


def _theme(request: HttpRequest, pk: int) -> FeedbackTheme:
    return get_object_or_404(FeedbackTheme, pk=pk, is_removed=False, edition__in=_editions(request))


def _index_crumb() -> Crumb:
    return "Engagement and feedback", reverse("coproduction_admin:index")
