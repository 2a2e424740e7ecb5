"""Forms for inviting and editing users, and for requesting a password reset. None of them sets a password."""

from typing import Any

from allauth.account import forms as allauth_forms
from allauth.account.adapter import get_adapter
from django import forms

from cms.accounts.groups import ROLES
from cms.accounts.permissions import can_change_roles
from cms.models import User


class RoleCheckboxes(forms.CheckboxSelectMultiple):
    """Says what each built-in role is for."""

    option_template_name = "account/admin/role_option.html"

    def create_option(self, *args: Any, **kwargs: Any) -> dict[str, Any]:
        option = super().create_option(*args, **kwargs)
        purposes = {role.name: role.purpose for role in ROLES}
        if purpose := purposes.get(option["label"]):
            option["purpose"] = purpose
            option["attrs"]["aria-describedby"] = f"role-{option['value']}-purpose"
        return option


class UserForm(forms.ModelForm):
    required_css_class = "required"

    email = forms.EmailField(label="Email address", max_length=254)
    first_name = forms.CharField(max_length=150)
    last_name = forms.CharField(max_length=150)

    class Meta:
        model = User
        fields = ["email", "first_name", "last_name", "groups", "is_superuser"]
        widgets = {"groups": RoleCheckboxes}
        labels = {"groups": "Roles", "is_superuser": "Superuser"}
        help_texts = {
            "groups": "",
            "is_superuser": "Superusers have every permission and can change other people's email addresses.",
        }

    def __init__(self, *args: Any, actor: User, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        if not actor.is_superuser:
            del self.fields["is_superuser"]

    def clean_email(self) -> str:
        if self.fields["email"].disabled:
            return str(self.instance.email)
        email: str = self.cleaned_data["email"].lower()
        if User.objects.filter(email__iexact=email).exclude(pk=self.instance.pk).exists():
            raise forms.ValidationError("Another account uses this email address.", code="duplicate_email")
        return email


class InviteUserForm(UserForm):
    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["email"].help_text = "We will email them a link to choose their password."
        self.instance.set_unusable_password()


class EditUserForm(UserForm):
    class Meta(UserForm.Meta):
        fields = [*UserForm.Meta.fields, "is_active"]
        help_texts = {**UserForm.Meta.help_texts, "is_active": "Only active users can sign in."}

    def __init__(self, *args: Any, actor: User, editing_self: bool, **kwargs: Any) -> None:
        super().__init__(*args, actor=actor, **kwargs)
        if editing_self:
            del self.fields["is_active"]
            self.fields.pop("is_superuser", None)
        if not actor.is_superuser:
            # Whoever controls the email address can reset the password.
            self.fields["email"].disabled = True
            self.fields["email"].help_text = "Only the account's owner or a superuser can change the email address."
        if not can_change_roles(actor, self.instance):
            self.fields["groups"].disabled = True
            self.fields["groups"].help_text = "Ask another Administrator to change your roles."


class ResetPasswordForm(allauth_forms.ResetPasswordForm):
    def clean_email(self) -> str:
        """Match the current email address only. allauth also matches addresses that were never confirmed."""
        email: str = super().clean_email()
        self.users = list(User.objects.filter(email__iexact=email, is_active=True))
        return email


class UserTokenForm(allauth_forms.UserTokenForm):
    def clean(self) -> dict[str, Any]:
        """Reject a deactivated account's invitation or password link. allauth would let it set a password."""
        cleaned: dict[str, Any] = super().clean()
        if not self.reset_user.is_active:
            raise get_adapter().validation_error("invalid_password_reset")
        return cleaned
