"""The council's Local Offer settings, and editors' saved list filters."""

from django.conf import settings
from django.contrib.auth.base_user import AbstractBaseUser
from django.contrib.auth.models import AnonymousUser
from django.core.validators import MaxValueValidator, MinValueValidator
from django.db import models, transaction
from wagtail.admin.panels import FieldPanel, MultiFieldPanel
from wagtail.contrib.settings.models import BaseGenericSetting, register_setting

from signpost.forms.staff import StaffModelForm

NO_OWNER_HELP = (
    "If nobody is chosen, or their account is inactive, everyone with permission for this task gets the emails."
)


@register_setting(icon="list-ul")
class OfferSettings(BaseGenericSetting):
    """Deadlines and responsible staff for comments, providers and safeguarding."""

    days_to_answer = models.PositiveIntegerField(
        "days to respond to a comment", default=28, validators=[MinValueValidator(1), MaxValueValidator(365)]
    )
    comments_owner = models.ForeignKey(
        settings.AUTH_USER_MODEL,
        on_delete=models.SET_NULL,
        null=True,
        blank=True,
        related_name="+",
        verbose_name="comments lead",
        help_text="New comments are assigned to this person, who gets an email. You can reassign each comment.",
    )
    safeguarding_email = models.EmailField(
        "safeguarding mailbox",
        blank=True,
        help_text=(
            "Gets an email when a message suggests danger or staff refer one. Less certain concerns go to moderators. "
            "The email has only a link, so give the people who read this mailbox the Moderator role."
        ),
    )
    escalation_email = models.EmailField(
        "second contact",
        blank=True,
        help_text=(
            "Gets an email if the reminders are ignored, and needs no account. Choose a manager who can phone the "
            "moderators. If this is blank, the administrators get it."
        ),
    )
    providers_owner = models.ForeignKey(
        settings.AUTH_USER_MODEL,
        on_delete=models.SET_NULL,
        null=True,
        blank=True,
        related_name="+",
        verbose_name="providers lead",
        help_text="Gets an email when a change request or claim needs review.",
    )
    days_to_review_claim = models.PositiveIntegerField(
        "days to review a new listing or claim",
        default=14,
        validators=[MinValueValidator(1), MaxValueValidator(365)],
        help_text="The sender’s receipt promises an answer within this many calendar days.",
    )
    accepted_to_be_trusted = models.PositiveIntegerField(
        "accepted changes in a row before a provider is trusted",
        default=5,
        help_text=(
            "Low-risk changes from trusted providers are published without review. Enter 0 if only a "
            "moderator should mark providers as trusted."
        ),
    )
    hours_to_acknowledge = models.PositiveIntegerField(
        "hours to read a safeguarding concern", default=4, validators=[MinValueValidator(1)]
    )

    panels = [
        MultiFieldPanel(
            [FieldPanel("comments_owner"), FieldPanel("days_to_answer")], "Comments", help_text=NO_OWNER_HELP
        ),
        MultiFieldPanel(
            [FieldPanel("providers_owner"), FieldPanel("days_to_review_claim"), FieldPanel("accepted_to_be_trusted")],
            "Providers",
            help_text=NO_OWNER_HELP,
        ),
        MultiFieldPanel(
            [FieldPanel("safeguarding_email"), FieldPanel("escalation_email"), FieldPanel("hours_to_acknowledge")],
            "Safeguarding",
        ),
    ]

    base_form_class = StaffModelForm

    class Meta:
        verbose_name = "comments and providers"

    def __str__(self) -> str:
        return "Comments and providers"


class SavedViewQuerySet(models.QuerySet["SavedView"]):
    def above(self, url_name: str, *, user: AbstractBaseUser | AnonymousUser) -> "SavedViewQuerySet":
        """Return the shared views of a list, and the user's own."""
        return self.filter(models.Q(owner=None) | models.Q(owner=user.pk), url_name=url_name)

    @transaction.atomic
    def keep(
        self, query: str, *, url_name: str, name: str, user: AbstractBaseUser | AnonymousUser, is_shared: bool
    ) -> None:
        """Save a view, replacing any with the same name. Sharing also removes the user's private view of that name."""
        if is_shared:
            self.filter(url_name=url_name, name=name, owner=user.pk).delete()
        owner = None if is_shared else user.pk
        self.update_or_create(url_name=url_name, name=name, owner_id=owner, defaults={"query": query})


class SavedView(models.Model):
    """A named query string for an admin list. With no owner, it is shared."""

    url_name = models.CharField("list", max_length=100)
    name = models.CharField(max_length=60)
    query = models.TextField("query string")
    owner = models.ForeignKey(settings.AUTH_USER_MODEL, on_delete=models.CASCADE, null=True, related_name="+")

    objects = SavedViewQuerySet.as_manager()

    class Meta:
        ordering = ["name", "pk"]
        # Anyone who can see a list can save a view of it.
        default_permissions = ()
        constraints = [
            models.UniqueConstraint(fields=["url_name", "owner", "name"], name="one_own_view_of_a_name"),
            models.UniqueConstraint(
                fields=["url_name", "name"], condition=models.Q(owner=None), name="one_shared_view_of_a_name"
            ),
        ]

    def __str__(self) -> str:
        return self.name
