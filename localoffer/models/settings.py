"""The council's Local Offer settings, and editors' saved list filters."""

from django.conf import settings
from django.contrib.auth.base_user import AbstractBaseUser
from django.contrib.auth.models import AnonymousUser
from django.core.validators import MaxValueValidator, MinValueValidator
from django.db import models, transaction
from wagtail.admin.panels import FieldPanel, MultiFieldPanel
from wagtail.contrib.settings.models import BaseGenericSetting, register_setting

NOBODY = "Where nobody is named, or their account is closed, everybody who can do this work gets the e-mails."


@register_setting(icon="list-ul")
class OfferSettings(BaseGenericSetting):
    """The clocks and mailboxes of the Local Offer."""

    days_to_answer = models.PositiveIntegerField(
        "days to answer a comment", default=28, validators=[MinValueValidator(1), MaxValueValidator(365)]
    )
    comments_owner = models.ForeignKey(
        settings.AUTH_USER_MODEL,
        on_delete=models.SET_NULL,
        null=True,
        blank=True,
        related_name="+",
        verbose_name="who answers comments",
        help_text="New comments go to them, with an e-mail. Each can be given to somebody else.",
    )
    safeguarding_email = models.EmailField(
        "safeguarding mailbox",
        blank=True,
        help_text="It is told at once when a comment may speak of danger to a child. The mail holds no word of it.",
    )
    providers_owner = models.ForeignKey(
        settings.AUTH_USER_MODEL,
        on_delete=models.SET_NULL,
        null=True,
        blank=True,
        related_name="+",
        verbose_name="who looks after providers",
        help_text="They get an e-mail when a provider’s change or claim waits.",
    )
    accepted_to_be_trusted = models.PositiveIntegerField(
        "changes accepted in a row until we trust a provider",
        default=5,
        help_text="From then on their changes of little harm take effect at once. 0: only if a moderator says so.",
    )
    hours_to_acknowledge = models.PositiveIntegerField(
        "hours in which the safeguarding team says it has read it", default=4, validators=[MinValueValidator(1)]
    )

    panels = [
        MultiFieldPanel([FieldPanel("comments_owner"), FieldPanel("days_to_answer")], "Comments", help_text=NOBODY),
        MultiFieldPanel(
            [FieldPanel("providers_owner"), FieldPanel("accepted_to_be_trusted")], "Providers", help_text=NOBODY
        ),
        MultiFieldPanel([FieldPanel("safeguarding_email"), FieldPanel("hours_to_acknowledge")], "Safeguarding"),
    ]

    class Meta:
        verbose_name = "Local Offer: comments, providers and safeguarding"

    def __str__(self) -> str:
        return "Local Offer"


class SavedViewQuerySet(models.QuerySet["SavedView"]):
    def above(self, url_name: str, *, user: AbstractBaseUser | AnonymousUser) -> "SavedViewQuerySet":
        """What `user` finds above that list: what is everybody's, and their own."""
        return self.filter(models.Q(owner=None) | models.Q(owner=user.pk), url_name=url_name)

    @transaction.atomic
    def keep(
        self, query: str, *, url_name: str, name: str, user: AbstractBaseUser | AnonymousUser, is_shared: bool
    ) -> None:
        """A name that is there already is given to the new one. Sharing a view of one's own leaves one, not two."""
        if is_shared:
            self.filter(url_name=url_name, name=name, owner=user.pk).delete()
        owner = None if is_shared else user.pk
        self.update_or_create(url_name=url_name, name=name, owner_id=owner, defaults={"query": query})


class SavedView(models.Model):
    """What the address of one list asked for. Without an owner it is everybody's who may see the list."""

    url_name = models.CharField("list", max_length=100)
    name = models.CharField(max_length=60)
    query = models.TextField("what the address asks for")
    owner = models.ForeignKey(settings.AUTH_USER_MODEL, on_delete=models.CASCADE, null=True, related_name="+")

    objects = SavedViewQuerySet.as_manager()

    class Meta:
        ordering = ["name", "pk"]
        # Whoever may see the list may save a view of it.
        default_permissions = ()
        constraints = [
            models.UniqueConstraint(fields=["url_name", "owner", "name"], name="one_own_view_of_a_name"),
            models.UniqueConstraint(
                fields=["url_name", "name"], condition=models.Q(owner=None), name="one_shared_view_of_a_name"
            ),
        ]

    def __str__(self) -> str:
        return self.name
