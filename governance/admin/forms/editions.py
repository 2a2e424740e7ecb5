"""Forms for documents, editions and their implications (equality, finance, legal and so on)."""

from typing import Any

from django import forms
from django.db.models import QuerySet
from django.utils import timezone

from governance.admin.forms.base import ActForm, AsItStandsForm
from governance.admin.forms.fields import DayInput, MeetingOfTheBody, lines, offer
from governance.coproduction import selectors as coproduction_selectors
from governance.documents import implications
from governance.models import Body, Document, Edition, ImplicationType, Meeting, Route


class EditionForm(forms.Form):
    """A new edition of a document."""

    document = forms.ModelChoiceField(Document.objects.none())
    title = forms.CharField(max_length=255, help_text="As it will stand on the front page.")
    period = forms.CharField(max_length=100, help_text="For example “2026 to 2029”. It is part of the address.")
    period_ends = forms.DateField(
        required=False, widget=DayInput(), label="Last day of the period", help_text="Leave empty if it has none."
    )

    def __init__(self, *args: Any, documents: QuerySet[Document], **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        offer(self, "document", documents)


class DocumentForm(forms.Form):
    """Something that is written anew every few years."""

    title = forms.CharField(max_length=200)
    slug = forms.SlugField(max_length=100, label="Address", help_text="It stands at /strategies/ and this word.")
    kind = forms.ChoiceField(choices=Document.Kind)
    overseen_by = forms.ModelChoiceField(Body.objects.all(), help_text="Its lead officer writes the editions.")
    summary = forms.CharField(required=False, widget=lines(2), help_text="What it is, in a sentence anyone can read.")
    review_months = forms.IntegerField(
        required=False, min_value=1, max_value=600, label="Written anew every … months", help_text="Empty: no rule."
    )


class AmendDocumentForm(AsItStandsForm):
    """What is said of a document, started from how it stands."""

    title = forms.CharField(max_length=200)
    overseen_by = forms.ModelChoiceField(
        Body.objects.all(), empty_label=None, help_text="Its lead officer writes the editions from now on."
    )
    summary = forms.CharField(required=False, widget=lines(2), help_text="What it is, in a sentence anyone can read.")
    review_months = forms.IntegerField(
        required=False, min_value=1, max_value=600, label="Written anew every … months", help_text="Empty: no rule."
    )


class AmendEditionForm(AsItStandsForm):
    """The same of an edition."""

    title = forms.CharField(max_length=255)
    period = forms.CharField(max_length=100, required=False, help_text="For example “2026 to 2029”.")
    period_ends = forms.DateField(
        required=False, widget=DayInput(), label="Last day of the period", help_text="Leave empty if it has none."
    )


class RouteForm(forms.Form):
    """Along which route an edition sets out."""

    route = forms.ModelChoiceField(Route.objects.none(), empty_label=None)

    def __init__(self, *args: Any, routes: QuerySet[Route], edition: Edition | None = None, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        offer(self, "route", routes)
        if edition:
            ask_about_groups_not_engaged(self, edition)


def ask_about_groups_not_engaged(form: forms.BaseForm, edition: Edition) -> None:
    """Add a required reason to a submit form if the draft has yet to engage some stakeholder groups."""
    if groups := coproduction_selectors.groups_not_engaged(edition):
        form.fields["engagement_reason"] = forms.CharField(
            max_length=2000,
            widget=lines(3),
            label="Reason for submitting before every group has been engaged",
            help_text=f"Not yet engaged: {'; '.join(group.name for group in groups)}. "
            "The board will see your reason. It is published unless the draft is submitted in private.",
            error_messages={"required": "Enter the reason for submitting before these groups have been engaged."},
        )


class AgendaOfForm(forms.Form):
    """The meeting at which an edition is decided on."""

    meeting = MeetingOfTheBody(Meeting.objects.none(), empty_label=None)

    def __init__(self, *args: Any, meetings: QuerySet[Meeting], **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        offer(self, "meeting", meetings)


class ImplicationForm(ActForm):
    kind = forms.ModelChoiceField(ImplicationType.objects.none(), label="What it means for", empty_label=None)
    text = forms.CharField(required=False, widget=lines(4), label="What it means")
    none_needed_because = forms.CharField(
        required=False, widget=lines(2), label="Or: why nothing needs to be said", help_text="Fill in one of the two."
    )
    signed_off_by_post = forms.CharField(
        max_length=200, label="Signed off by", help_text="The post, for example “Head of Legal Services”."
    )
    signed_off_on = forms.DateField(widget=DayInput(), label="On", initial=timezone.localdate)

    def choose(self, about: Edition) -> None:
        found = implications.of_edition(about)
        asked = [each.kind.pk for each in found]
        offer(self, "kind", ImplicationType.objects.filter(pk__in=asked))
        self.initial.setdefault("kind", next((each.kind.pk for each in found if each.said is None), None))


class AskForImplicationForm(ActForm):
    name = forms.CharField(max_length=100, help_text="For example “Equality”, “Finance” or “Data protection”.")
    document_kind = forms.ChoiceField(
        choices=[("", "Every kind"), *Document.Kind.choices], required=False, label="In papers on"
    )
    required = forms.BooleanField(
        required=False,
        initial=True,
        label="The papers are not published without it",
        help_text="Else it may be left out.",
    )
