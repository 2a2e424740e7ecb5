"""Invented, backdated review data: sectors, confirmations, unanswered review requests, a flag and a suspension."""

from datetime import date, timedelta

from cms.models import User
from localoffer.listings.actions.suspend import suspend
from localoffer.listings.freshness import load_rules
from localoffer.models import (
    CallReason,
    CheckedBy,
    Confirmation,
    Contact,
    Flag,
    GuideOwner,
    GuidePage,
    Organization,
    ReviewRequest,
    ReviewSettings,
    SavedView,
    Sector,
    Service,
    Way,
)
from localoffer.reviews.actions.request import get_due_recipients, open_owner_request, open_request
from localoffer.reviews.guides import actions as guide_actions
from localoffer.reviews.guides.selectors import list_owned_guides
from localoffer.reviews.tokens import new_link

# Keywords in organisation names. The first match sets the sector; the default is charity.
SECTORS = {
    "City ": Sector.COUNCIL,
    "council": Sector.COUNCIL,
    "Spires": Sector.NHS,
    "Kitelark": Sector.NHS,
    "Academy": Sector.SCHOOL,
    "School": Sector.SCHOOL,
    "College": Sector.SCHOOL,
    "Nursery": Sector.SCHOOL,
    "Childminding": Sector.BUSINESS,
}
FLAGGED = "Brick-building club"
SUSPENDED = "Larkspring Sunday gymnastics"
# For the first organisations due a review: reason to phone, emails sent, and days since the last email.
REVIEW_REQUESTS = (
    (CallReason.NO_ANSWER, 3, 15),
    (CallReason.BOUNCED, 1, 12),
    ("", 2, 6),
    ("", 1, 3),
)
ANSWERED_REQUESTS = 5
OWNED_GUIDES = (
    "ask-for-an-ehc-needs-assessment",
    "checking-a-draft-ehc-plan",
    "ehc-plans-and-annual-reviews",
    "moving-area-with-an-ehc-plan",
)
OWNERS_NOTE = "Please add that families can ask their caseworker for a meeting at any point."


def load(day: date) -> None:
    """Run after the listings have been loaded."""
    _set_sectors()
    _set_confirmation_methods()
    _add_confidential_details(day)
    # The editor has already answered these. Their addresses are confidential only because they are homes.
    Service.objects.filter(name__contains="childminding").update(is_about_danger=False)
    settings = ReviewSettings.load()
    settings.is_on = True
    settings.reply_to = "send@example.org"
    settings.save()
    for party, (reason, mails, days) in zip(get_due_recipients(load_rules(), day), REVIEW_REQUESTS, strict=False):
        sent = day - timedelta(days=days)
        opened = sent - timedelta(days=settings.days_between * (mails - 1))
        request = open_request(party=party, today=opened)
        new_link(request, today=sent)
        ReviewRequest.objects.filter(pk=request.pk).update(mails_sent=mails, last_sent_on=sent, call_reason=reason)
    _add_answered_requests()
    _flag_listing(day)
    SavedView.objects.create(url_name="service:index", name="Overdue clubs", query="kind=activity&to_do=unconfirmed")
    suspend(
        service=Service.objects.get(name=SUSPENDED),
        reason="The club's insurance has run out, but it is still running. We rang on Monday and are waiting for the new certificate.",
        by=User.objects.get(email="moderator@example.org"),
    )


def load_guide_owners(day: date) -> None:
    """Give four guides an owner, who has answered about three. Run after the guides have been loaded."""
    owner = GuideOwner(name="Imogen Thackray", email="imogen.thackray@example.org", post="Head of SEND Assessment")
    guide_actions.save_owner(owner=owner, guides=GuidePage.objects.in_english().filter(slug__in=OWNED_GUIDES))
    sent = day - timedelta(days=4)
    request = open_owner_request(owner, list(owner.ownerships.all()), today=sent)
    new_link(request, today=sent)
    ReviewRequest.objects.filter(pk=request.pk).update(mails_sent=1, last_sent_on=sent)
    checked, correct, wrong, _ = list_owned_guides(owner.ownerships.all())
    for guide, note in ((checked, ""), (correct, ""), (wrong, OWNERS_NOTE)):
        guide_actions.record_answer(guide=guide, is_correct=not note, note=note, local_answers={})
    editor = User.objects.get(email="editor@example.org")
    guide_actions.settle_answer(check=owner.checks.get(guide=checked.draft.pk), by=editor, accept=True)


def _add_answered_requests() -> None:
    """Add the requests that led to the latest confirmations by email link."""
    for confirmation in Confirmation.objects.filter(way=Way.LINK, service__isnull=False)[:ANSWERED_REQUESTS]:
        service = Service.objects.get(confirmations=confirmation)
        sent = confirmation.on - timedelta(days=2)
        request = ReviewRequest.objects.create(
            organization=service.organization,
            service=None if service.organization else service,
            opened_on=sent,
            mails_sent=1,
            last_sent_on=sent,
            closed_on=confirmation.on,
        )
        request.listings.add(service)


def _set_sectors() -> None:
    """Saving each organisation would check all of its listings again, though no text changes."""
    for pk, name in Organization.objects.values_list("pk", "name"):
        matches = (sector for word, sector in SECTORS.items() if word in name)
        sector = next(matches, Sector.CHARITY)
        Organization.objects.filter(pk=pk).update(sector=sector)
        Organization.history.filter(id=pk).update(sector=sector)


def _set_confirmation_methods() -> None:
    """Replace the import as the source of each confirmation with a realistic method."""
    Confirmation.objects.filter(by=CheckedBy.COUNCIL).update(way=Way.READING, source="")
    by_provider = Confirmation.objects.filter(by=CheckedBy.PROVIDER)
    by_phone = list(by_provider.order_by("on", "pk").values_list("pk", flat=True))[::4]
    by_provider.update(way=Way.LINK, source="")
    by_provider.filter(pk__in=by_phone).update(way=Way.PHONE)


def _add_confidential_details(day: date) -> None:
    """Add a confidential address to a description, and two personal contacts, one of whom agreed to publication."""
    service = Service.objects.filter(places__location__mask_exact_address=True).earliest("name")
    home = service.places.filter(location__mask_exact_address=True)[0].location
    service.description += f"\n\nThe house is easy to find: it is {home.address_1 or home.postal_code}."
    service.save()
    Contact.objects.create(
        service=service, name="Robin Hale", title="assistant", phone="01632 960777", is_personal=True
    )
    Contact.objects.create(
        service=service,
        name="Ash Merrow",
        title="assistant",
        phone="01632 960778",
        is_personal=True,
        agreed_on=day - timedelta(days=40),
        agreed_with="Ash Merrow, on the phone to the SEND team",
    )


def _flag_listing(day: date) -> None:
    service = Service.objects.get(name=FLAGGED)
    service.flagged_on = day - timedelta(days=2)
    service.save()
    Flag.objects.create(
        service=service,
        reason=Flag.Reason.CHANGED,
        words="We have moved to the hall next door, and start half an hour later.",
        raised_on=service.flagged_on,
    )
