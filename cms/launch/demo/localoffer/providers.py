"""An invented provider with a listing, a change and a calendar to review, a quick update, and another person's claim."""

from datetime import date

from cms.launch.demo.images import illustration
from cms.models import User
from localoffer.calendars.reader import SIX_MONTHS
from localoffer.models import CalendarFeed, OfferSettings, Provider, ProviderAccess, Schedule, Service
from localoffer.providers import editable_fields
from localoffer.providers.actions import changes, claims
from localoffer.providers.photos import store_photo
from localoffer.schedules.occurrences import rule_days

LISTING = "Brick-building club"
EMAIL = "provider@example.org"
# One provider manages the organisations behind both listings.
LISTINGS = ("Quiet swim with hoist and pool lift", "Brick-building club")
CLAIMED = "Applepip childminding"
ADDED_TEXT = "The pool lift is by the shallow end, and somebody is always there to work it."


def load(day: date) -> None:
    """Run after the listings and accounts have been loaded."""
    provider = Provider.objects.create(email=EMAIL, joined_on=day, terms_accepted_on=day)
    listings = [Service.objects.get(name=name) for name in LISTINGS]
    for service in listings:
        ProviderAccess.objects.get_or_create(
            provider=provider,
            organization=service.organization,
            service=None if service.organization else service,
            defaults={"role": "Manager", "given_on": day},
        )
    _propose(editable_fields.load_listing(listings[0].pk), provider)
    changes.apply_quick_update(
        service=listings[1],
        provider=provider,
        values={"waiting_open": True, "waiting_weeks": None, "waiting_as_of": day.isoformat()},
        role="Manager",
    )
    claims.submit_claim(
        email="owner@example.org",
        role="Owner",
        proof="Our number is on the listing. Call it and ask for me.",
        service=Service.objects.get(name=CLAIMED),
    )
    _propose_listing(provider, listings[1])
    settings = OfferSettings.load()
    settings.providers_owner = User.objects.get(email="moderator@example.org")
    settings.save()


def _propose(service: Service, provider: Provider) -> None:
    """Submit a change to the description and a price, which needs moderation."""
    price = f"price-{service.cost_options.order_by('pk')[0].pk}"
    old = editable_fields.read(service, price)
    page = [
        ("description", service.description, f"{service.description}\n\n{ADDED_TEXT}"),
        (price, old, old | {"amount": "3.50"}),
    ]
    changes.save_draft_page(service=service, provider=provider, page=page)
    draft = changes.get_draft(service=service, provider=provider)
    assert draft is not None
    changes.submit_draft(patch=draft, role="Manager")


def _propose_listing(provider: Provider, sibling: Service) -> None:
    """Propose a club with a photo, run by the same organisation as `sibling`."""
    picture = illustration("music")
    with picture.open_file() as file:
        photo = store_photo(file, provider=provider, network="demo")
    claims.submit_claim(
        email=provider.email,
        provider=provider,
        role="Manager",
        organization=sibling.organization,
        organisation_name=str(sibling.organization or ""),
        name="Junk drumming club",
        kind="activity",
        description="Autistic children make drums from buckets and tins, then play together. We lend ear defenders.",
        details={
            "topic": ["things-to-do"],
            "need": ["autism"],
            "photo": {"id": photo, "alt": picture.description},
            "email": "drums@example.org",
        },
    )


def load_calendar(day: date) -> None:
    """Offer the session's usual dates, with one later in the day and another cancelled. The demo fetches nothing."""
    session = Schedule.objects.of_services(Service.objects.filter(name=LISTING))[0]
    usual = {"opens": f"{session.opens_at:%H:%M}", "closes": f"{session.closes_at:%H:%M}", "is_cancelled": False}
    preview = [usual | {"day": each.isoformat()} for each in rule_days(session, day, day + SIX_MONTHS)]
    preview[1] |= {"opens": "14:00", "closes": "15:30"}
    preview[2] |= {"is_cancelled": True}
    CalendarFeed.objects.create(
        session=session,
        address="https://calendar.example.org/brickbox.ics",
        words="brick club",
        preview=preview,
        added_on=day,
    )
