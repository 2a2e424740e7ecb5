"""Wagtail's user and group admin, changed so that nobody can take over another person's account."""

import json
from contextlib import ExitStack
from hashlib import sha256
from operator import attrgetter
from typing import Any

from allauth.socialaccount.models import SocialAccount
from django.conf import settings
from django.contrib.auth.models import Group
from django.core.exceptions import PermissionDenied, ValidationError
from django.db import transaction
from django.db.models import QuerySet
from django.forms import BaseForm
from django.http import HttpResponse, HttpResponseBase
from django.urls import URLPattern, path, reverse
from django.utils import timezone
from django.utils.functional import cached_property
from wagtail.admin import messages
from wagtail.admin.ui.tables import Column
from wagtail.admin.widgets.button import HeaderButton
from wagtail.users.views import bulk_actions, groups, users

from cms.accounts import emails, monitoring
from cms.accounts.actions import reset_email_addresses
from cms.accounts.audit import log_event, record_invitation, set_active, track_changes
from cms.accounts.forms import EditUserForm, InviteUserForm, UserForm
from cms.accounts.monitoring import combine_emails
from cms.accounts.permissions import can_change_roles, can_manage
from cms.accounts.post_holders import selectors as post_holders
from cms.accounts.post_holders import views as post_holder_views
from cms.accounts.sign_in import recovery, second_factor
from cms.models import User
from signpost.forms.concurrent_edits import CONFLICT_CODE
from signpost.screens.action_view import ActionView, Crumb
from signpost.screens.viewsets import StaffModelViewSet


@transaction.atomic
def _send_password_link(request: Any, account: User) -> None:
    if not settings.CAN_SEND_EMAIL:
        messages.error(request, emails.NOT_SET_UP)
        return
    emails.send_password_link(account)
    log_event(account, "account.password_link", f"Password link sent to {account.email}", by=request.user)
    messages.success(request, f"We have emailed a password link to {account.email}.")


class UserIndexView(users.IndexView):
    add_item_label = "Invite a user"

    @cached_property
    def columns(self) -> list[Column]:
        # Wagtail calls superusers "Admin", which would be confused with the Administrator role.
        superuser = Column("is_superuser", accessor=lambda user: "Yes" if user.is_superuser else "", label="Superuser")
        return [superuser if column.name == "is_superuser" else column for column in super().columns]

    @cached_property
    def header_buttons(self) -> list[HeaderButton]:
        buttons = list(super().header_buttons)
        if self.request.user.has_perm("cms.add_user"):
            url = reverse("wagtailusers_users:post_holders")
            buttons.append(HeaderButton(post_holder_views.PostHoldersView.page_title, url=url, icon_name="group"))
        if self.request.user.has_perm("cms.change_user"):
            url = reverse("wagtailusers_users:leavers")
            buttons.append(HeaderButton(post_holder_views.LeaversView.page_title, url=url, icon_name="logout"))
        return buttons

    def get_edit_url(self, instance: User) -> str | None:
        return super().get_edit_url(instance) if can_manage(self.request.user, instance) else None


class UserFilterSet(users.UserFilterSet):
    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.filters["is_superuser"].label = "Superuser"


class InviteUserView(users.CreateView):
    page_title = "Invite a user"
    submit_button_label = "Send invitation"

    def get_breadcrumbs_items(self) -> list[dict[str, str]]:
        """Replace the last item, which Wagtail shows as the heading "New: User"."""
        return [*super().get_breadcrumbs_items()[:-1], {"url": "", "label": self.page_title}]

    def get_form_kwargs(self) -> dict[str, Any]:
        return {**super().get_form_kwargs(), "actor": self.request.user}

    def get_initial(self) -> dict[str, Any]:
        """Fill in the details of the post holder whom the URL names."""
        for holder in post_holders.list_holders_without_accounts(timezone.localdate()):
            if str(holder.person.pk) == self.request.GET.get("person"):
                first_name, _, last_name = holder.person.name.rpartition(" ")
                return {
                    "email": holder.person.contact_email,
                    "first_name": first_name,
                    "last_name": last_name,
                    "groups": list(Group.objects.filter(name__in=holder.roles)),
                }
        return {}

    @transaction.atomic
    def form_valid(self, form: Any) -> HttpResponse:
        """Wagtail's own transaction ends before `save_action()`, which sends the emails."""
        response: HttpResponse = super().form_valid(form)
        return response

    def save_instance(self) -> User:
        account: User = super().save_instance()
        reset_email_addresses(account)
        record_invitation(account, by=self.request.user)
        return account

    def save_action(self) -> HttpResponse:
        response: HttpResponse = super().save_action()
        _send_password_link(self.request, self.object)
        for match in post_holders.find_matches(timezone.localdate()):
            if match.account_id == self.object.pk:
                return post_holder_views.offer_link(self.request, match)
        return response


class EditUserView(users.EditView):
    def dispatch(self, request: Any, *args: Any, **kwargs: Any) -> HttpResponseBase:
        if not can_manage(request.user, self.object):
            raise PermissionDenied
        response: HttpResponseBase = super().dispatch(request, *args, **kwargs)
        return response

    @cached_property
    def header_buttons(self) -> list[HeaderButton]:
        buttons = []
        if self.object.is_active:
            url = reverse("wagtailusers_users:password_link", args=[self.object.pk])
            buttons.append(HeaderButton("Send password link", url=url, icon_name="mail"))
        if self.object != self.request.user:
            url = reverse("wagtailusers_users:sign_in_methods", args=[self.object.pk])
            buttons.append(HeaderButton("Sign-in methods", url=url, icon_name="key"))
        return buttons

    def get_form_kwargs(self) -> dict[str, Any]:
        return {**super().get_form_kwargs(), "actor": self.request.user}

    def save_instance(self) -> User:
        with track_changes(self.object, by=self.request.user):
            account: User = super().save_instance()
            if "email" in self.form.changed_data:
                reset_email_addresses(account)
                if account != self.request.user:  # the account may be passing to someone else
                    recovery.unlink_identity(account, by=self.request.user)
        return account


class ManageAccountView(ActionView):
    """An action on one account, for those who may manage it."""

    model = User
    success_message = ""

    def get_object(self) -> User:
        account: User = super().get_object()
        if not can_manage(self.by, account):
            raise PermissionDenied
        return account

    def get_crumbs(self) -> list[Crumb]:
        return [("Users", reverse("wagtailusers_users:index"))]


class SignInMethodsView(ManageAccountView):
    """Reset someone else's second factor, or remove their single sign-on link."""

    template_name = "account/admin/sign_in_methods.html"
    page_title = "Sign-in methods"
    header_icon = "key"

    def get_queryset(self) -> QuerySet[User]:
        return User.objects.exclude(pk__in=[self.request.user.pk])

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return {
            **super().get_context_data(**kwargs),
            "has_second_factor": second_factor.get_authenticator_id(self.object) is not None,
            "link": SocialAccount.objects.filter(user=self.object).first(),
        }

    def run(self, **values: Any) -> None:
        request = self.request
        method = request.POST.get("remove")
        if method == "second_factor" and recovery.reset_second_factor(self.object, by=self.by):
            messages.success(request, f"Two-factor authentication has been reset for {self.object.email}.")
        elif method == "single_sign_on" and recovery.unlink_identity(self.object, by=self.by):
            messages.success(request, f"The single sign-on link has been removed for {self.object.email}.")

    def get_success_url(self) -> str:
        return self.request.path


class PasswordLinkView(ManageAccountView):
    """Send a password reset link, or a new invitation, to the account's own address."""

    template_name = "account/admin/password_link.html"
    page_title = "Send password link"
    header_icon = "mail"

    def get_queryset(self) -> QuerySet[User]:
        return User.objects.filter(is_active=True)

    def run(self, **values: Any) -> None:
        _send_password_link(self.request, self.object)


class UserViewSet(StaffModelViewSet, users.UserViewSet):
    index_view_class = UserIndexView
    add_view_class = InviteUserView
    edit_view_class = EditUserView
    filterset_class = UserFilterSet
    create_template_name = "wagtailadmin/generic/create.html"
    edit_template_name = "wagtailadmin/generic/edit.html"
    # The copy view binds the creation form to an existing account, so a POST to it would skip the edit form's limits.
    copy_view_enabled = False

    def get_form_class(self, for_update: bool = False) -> type[UserForm]:
        return EditUserForm if for_update else InviteUserForm

    def get_urlpatterns(self) -> list[URLPattern]:
        password_link = path("password-link/<int:pk>/", PasswordLinkView.as_view(), name="password_link")
        methods = path("sign-in-methods/<int:pk>/", SignInMethodsView.as_view(), name="sign_in_methods")
        return [*super().get_urlpatterns(), password_link, methods, *post_holder_views.get_urlpatterns()]


class EditGroupView(groups.EditView):
    @cached_property
    def panels_digest(self) -> str:
        """A hash of the page, collection and settings permissions, which Wagtail saves outside the group's form."""
        stored = [panel.initial for panel in self.permission_panel_forms]
        return sha256(json.dumps(stored, default=attrgetter("pk")).encode()).hexdigest()

    def is_valid(self, form: BaseForm) -> bool:
        if self.request.POST.get("shown_panels", self.panels_digest) != self.panels_digest:
            message = (
                "This group’s page, collection or settings permissions were changed after you opened the page. "
                "Open it in a new tab to compare them. Save again to replace them with yours."
            )
            form.add_error(None, ValidationError(message, code=CONFLICT_CODE))
        return bool(super().is_valid(form))

    def save_instance(self) -> Group:
        with monitoring.watch_group(self.object, by=self.request.user):
            group: Group = super().save_instance()
        return group


class DeleteGroupView(groups.DeleteView):
    def delete_action(self) -> None:
        """Deleting a group takes a role away from each of its members."""
        with ExitStack() as stack:
            for member in self.object.user_set.all():
                stack.enter_context(track_changes(member, by=self.request.user))
            super().delete_action()


class GroupViewSet(StaffModelViewSet, groups.GroupViewSet):
    edit_view_class = EditGroupView
    delete_view_class = DeleteGroupView


class AssignRoleBulkAction(bulk_actions.AssignRoleBulkAction):
    def check_perm(self, obj: User) -> bool:
        return can_change_roles(self.request.user, obj)

    def get_execution_context(self) -> dict[str, Any]:
        return {**super().get_execution_context(), "user": self.request.user}

    @classmethod
    def execute_action(cls, objects: list[User], *, role: Group, user: User, **kwargs: Any) -> tuple[int, int]:
        with combine_emails():
            for account in objects:
                with track_changes(account, by=user):
                    account.groups.add(role)
        return len(objects), 0


class SetActiveStateBulkAction(bulk_actions.SetActiveStateBulkAction):
    def check_perm(self, obj: User) -> bool:
        return can_manage(self.request.user, obj)

    @classmethod
    def execute_action(cls, objects: list[User], *, mark_as_active: bool, user: User, **kwargs: Any) -> tuple[int, int]:
        with combine_emails():
            for account in objects:
                set_active(account, is_active=mark_as_active, by=user)
        return len(objects), 0


BULK_ACTIONS = (AssignRoleBulkAction, SetActiveStateBulkAction)
