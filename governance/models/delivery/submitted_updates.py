"""Owners' updates before publication, and their links. The text and tokens stay out of the ledger."""

import secrets

from django.db import models
from django.db.models import Q
from django.urls import reverse
from django.utils.crypto import salted_hmac

from governance import action_statuses
from governance.models.bodies import Person
from governance.models.delivery.indicators import Indicator
from governance.models.delivery.plan import PlanAction, PlanYear, ProgressUpdate
from governance.models.delivery.risks import Impact, Likelihood, Risk
from governance.models.delivery.rounds import ReportingRound
from governance.models.hiding.figures import HidesPrivateFigures, IsReadable


class ReportingLink(models.Model):
    """A link with which one person reports, without an account, on whatever they currently own in a round."""

    round = models.ForeignKey(ReportingRound, on_delete=models.PROTECT, related_name="links")
    owner = models.ForeignKey(Person, on_delete=models.PROTECT, related_name="+")
    # Signed when it is put in a URL. See `signpost.private_links`.
    token = models.CharField(max_length=64, unique=True, editable=False, default=secrets.token_hex)
    # A digest of the address that it was issued to, so that correcting the address ends the link.
    fingerprint = models.CharField(max_length=64, editable=False)
    emailed_on = models.DateField(null=True, blank=True)
    revoked_on = models.DateField(null=True, blank=True)
    # The keys of the actions, indicators and risks that its emails have named.
    asked_for = models.JSONField(default=list, blank=True)

    class Meta:
        ordering = ["pk"]
        default_permissions = ()

    def __str__(self) -> str:
        return f"Reporting link {self.pk}"

    def get_private_url(self) -> str:
        return reverse("governance:report", args=[self.token])

    def digest_address(self) -> str:
        return salted_hmac("address", self.owner.contact_email.lower(), self.token, algorithm="sha256").hexdigest()

    @property
    def is_revoked(self) -> bool:
        return self.revoked_on is not None or self.owner.is_deactivated or self.fingerprint != self.digest_address()


class SubmittedUpdateManager(models.Manager["SubmittedUpdate"]):
    def get_queryset(self) -> models.QuerySet["SubmittedUpdate"]:
        return super().get_queryset().filter(Q(indicator=None) | IsReadable("indicator"))


class SubmittedUpdate(HidesPrivateFigures, models.Model):
    """One version of an update on an action, indicator or risk. A correction is a new row, so no text is overwritten."""

    class State(models.TextChoices):
        WAITING = "waiting", "Waiting for review"
        RETURNED = "returned", "Returned"
        PUBLISHED = "published", "Published"
        REPLACED = "replaced", "Replaced"
        DISCARDED = "discarded", "Discarded"

    class Source(models.TextChoices):
        LINK = "link", "Sent by link"
        ADMIN = "admin", "Entered"
        IMPORT = "import", "Imported"

    # In each plan, an action, indicator or risk has at most one update in these states.
    PENDING = (State.WAITING, State.RETURNED)

    year = models.ForeignKey(PlanYear, on_delete=models.PROTECT, related_name="+")
    round = models.ForeignKey(ReportingRound, null=True, blank=True, on_delete=models.PROTECT, related_name="+")
    # Always the action's first version.
    action = models.ForeignKey(PlanAction, null=True, blank=True, on_delete=models.PROTECT, related_name="+")
    indicator = models.ForeignKey(Indicator, null=True, blank=True, on_delete=models.PROTECT, related_name="+")
    risk = models.ForeignKey(Risk, null=True, blank=True, on_delete=models.PROTECT, related_name="+")
    author = models.ForeignKey(Person, null=True, blank=True, on_delete=models.PROTECT, related_name="+")
    source = models.CharField(max_length=10, choices=Source)
    dated = models.DateField("date")
    state = models.CharField(max_length=10, choices=State, default=State.WAITING)
    status = models.CharField(max_length=12, choices=action_statuses.list_choices(), blank=True)
    # For a risk, this is what is being done. Publishing it changes only the private register.
    text = models.TextField("progress", blank=True)
    likelihood = models.PositiveSmallIntegerField(choices=Likelihood, null=True, blank=True)
    impact = models.PositiveSmallIntegerField(choices=Impact, null=True, blank=True)
    private_note = models.TextField(blank=True)
    # The keys of all the milestones that are complete, or None to leave them as they are.
    completed_milestones = models.JSONField(null=True, blank=True)
    # Lists of a period's start, its label and the value.
    figures = models.JSONField(default=list, blank=True)
    return_reason = models.TextField(blank=True)
    published_as = models.OneToOneField(
        ProgressUpdate, null=True, blank=True, on_delete=models.PROTECT, related_name="+"
    )

    objects = SubmittedUpdateManager()

    class Meta:
        ordering = ["pk"]
        default_permissions = ()
        constraints = [
            models.CheckConstraint(
                condition=Q(action__isnull=False, indicator=None, risk=None)
                | Q(action=None, indicator__isnull=False, risk=None)
                | Q(action=None, indicator=None, risk__isnull=False),
                name="update_has_one_subject",
            )
        ]

    def __str__(self) -> str:
        return f"Submitted update {self.pk}"

    @property
    def subject_key(self) -> str:
        if self.risk_id:
            return f"risk-{self.risk_id}"
        return f"action-{self.action_id}" if self.action_id else f"indicator-{self.indicator_id}"

    @property
    def subject_title(self) -> str:
        """Only for those who may read the update, because it quotes a risk."""
        if self.risk:
            return f"{self.risk}: {self.risk.description}"
        return str(self.action or self.indicator)

    @property
    def state_label(self) -> str:
        return "Accepted" if self.risk_id and self.state == self.State.PUBLISHED else self.get_state_display()

    @property
    def display_text(self) -> str:
        """The progress text, with any redaction of its published copy."""
        return (self.published_as or self).text

    @property
    def open_round(self) -> ReportingRound | None:
        """The round that it would count in if it were published now."""
        return self.round if self.round and not self.round.closed_on else None
