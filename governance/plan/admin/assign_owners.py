"""The screen that gives each responsible post's actions an owner."""

from collections import defaultdict
from dataclasses import dataclass
from typing import Any

from django import forms
from django.db.models import prefetch_related_objects

from governance.models import Person, PlanAction, PlanYear
from governance.plan import selectors
from governance.plan.actions.progress import assign_owners
from governance.plan.admin.navigation import crumbs_to
from governance.ui.action_view import GovernanceActionView
from governance.ui.fields import selectable_people
from signpost.screens.action_view import Crumb


@dataclass(frozen=True, slots=True)
class PostFields:
    title: str
    actions: list[PlanAction]
    fields: list[forms.BoundField]


class AssignOwnersForm(forms.Form):
    def __init__(self, *args: Any, year: PlanYear, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.people = {str(person.pk): person for person in selectable_people().select_related("user")}
        choices = [
            (pk, f"{person} ({person.contact_email or 'no email address'})") for pk, person in self.people.items()
        ]
        self.posts = []
        for title, actions in _group_by_post(year).items():
            key = actions[0].key
            fields = {
                f"owner-{key}": forms.ChoiceField(label="Owner", choices=[("", "No change"), *choices], required=False),
                f"name-{key}": forms.CharField(label="Or a new person’s name", max_length=200, required=False),
                f"email-{key}": forms.EmailField(label="New person’s email address", max_length=254, required=False),
            }
            self.fields |= fields
            self.posts.append(PostFields(title, actions, [self[name] for name in fields]))

    def clean(self) -> dict[str, Any]:
        assignments = []
        without_email = {person.name.casefold() for person in self.people.values() if not person.contact_email}
        for post in self.posts:
            names = [field.name for field in post.fields]
            if any(map(self.has_error, names)):
                continue
            chosen, name, email = (self.cleaned_data[field_name] for field_name in names)
            if chosen and (name or email):
                message = f"Choose an owner for {post.title} or add a new person, but not both."
                self.add_error(names[0], forms.ValidationError(message, code="two_owners"))
            elif bool(name) != bool(email):
                message = f"Enter both a name and an email address for {post.title}."
                self.add_error(names[2 if name else 1], forms.ValidationError(message, code="required"))
            elif name.casefold() in without_email:
                message = (
                    f"{name} is already listed. Choose them as the owner, and ask a clerk to add their email address. "
                    "If this is someone else, add an initial to the name."
                )
                self.add_error(names[1], forms.ValidationError(message, code="already_listed"))
            elif chosen or name:
                assignments.append((self.people.get(chosen) or Person(name=name, email=email), post.actions))
        return {"assignments": assignments}


def _group_by_post(year: PlanYear) -> dict[str, list[PlanAction]]:
    """Two organisations can have posts with the same title. An action with no post is listed on its own."""
    actions = [
        progress.action for priority in selectors.priorities_with_latest_progress(year) for progress in priority.actions
    ]
    prefetch_related_objects(actions, "owner")
    groups = defaultdict(list)
    for action in sorted(actions, key=lambda action: (not action.owner_title, action.owner_title)):
        post = action.owner_title or f"Action {action.reference}"
        groups[f"{post}, {action.organisation}" if action.organisation else post].append(action)
    return groups


class AssignOwnersView(GovernanceActionView):
    model = PlanYear
    form_class = AssignOwnersForm
    action = staticmethod(assign_owners)
    template_name = "governance/admin/plan/assign_owners.html"
    page_title = "Assign owners"
    button = "Save owners"
    success_message = "Owners saved."

    def get_arguments(self) -> dict[str, Any]:
        return {"by": self.by}

    def get_form_kwargs(self) -> dict[str, Any]:
        return super().get_form_kwargs() | {"year": self.object}

    def get_crumbs(self) -> list[Crumb]:
        return crumbs_to(self.object)
