"""Index the public pages that are Django views, which `page_search` cannot see."""

from collections.abc import Callable, Iterator
from dataclasses import dataclass
from functools import partial

from django.urls import reverse

from governance.overview.public import has_content
from localoffer.listings.selectors import has_waiting_times
from localoffer.listings.sessions import has_sessions
from localoffer.places_to_go.links import get_places_url
from localoffer.places_to_go.selectors import has_places
from localoffer.schools.selectors import has_schools
from localoffer.topics.availability import has_annual_reports, has_listings
from search import registry
from search.backends import embedded_engine
from search.documents import NAMES, PAGE, SearchDocument
from search.indexing import outbox

SOURCE = "view"


@dataclass(frozen=True, slots=True)
class BuiltInPage:
    """A view without URL parameters. `is_shown` is the test that the site's links to it use.

    Each of `other_names` is a whole search. Leave out any that a guide or a listing answers better.
    """

    url_name: str
    title: str
    summary: str
    other_names: tuple[str, ...] = ()
    is_shown: Callable[[], bool] = lambda: True
    get_url: Callable[[], str] | None = None

    @property
    def document_id(self) -> str:
        return f"{SOURCE}:{self.url_name}"


PAGES = (
    BuiltInPage(
        "localoffer:whats-on",
        "What’s on",
        "Clubs, events and holiday activities, day by day.",
        ("events calendar", "calendar"),
        has_sessions,
    ),
    BuiltInPage(
        "localoffer:places-to-go",
        "Places to go",
        "Days out, with opening hours and access details.",
        ("places to visit",),
        has_places,
        get_places_url,
    ),
    BuiltInPage(
        "localoffer:schools",
        "Find a school or college",
        "Search for local schools and colleges by age, need and distance.",
        ("school finder", "find a school", "list of schools"),
        has_schools,
    ),
    BuiltInPage(
        "localoffer:waiting-times",
        "Waiting times",
        "Local waits for assessments and therapies, and help while you wait.",
        ("how long is the wait", "how long is the waiting list", "how long will we wait", "waiting list"),
        has_waiting_times,
    ),
    BuiltInPage(
        "localoffer:my-list",
        "My list",
        "The clubs and services that you have saved.",
        ("shortlist", "favourites", "saved list"),
        has_listings,
    ),
    BuiltInPage(
        "localoffer:print-pack",
        "Print a list of services",
        "Choose the services to include, and print them for someone who is not online.",
        ("print pack", "printed directory"),
        has_listings,
    ),
    BuiltInPage(
        "localoffer:new-comment",
        "Tell us what you think",
        "Tell us what is wrong, missing or working well in the Local Offer.",
        ("feedback", "give feedback", "leave a comment", "report a mistake"),
    ),
    BuiltInPage(
        "you-said-we-did",
        "You said, we did",
        "What families told us, and what we changed.",
        ("what families told us", "replies to comments"),
    ),
    BuiltInPage(
        "localoffer:annual-reports",
        "Annual reports",
        "Each year’s report on the Local Offer, with families’ comments and our responses.",
        ("local offer annual report",),
        has_annual_reports,
    ),
    BuiltInPage(
        "localoffer:short-breaks-statement",
        "Short breaks statement",
        "The council’s statement of the short breaks on offer, who can have them and how to apply.",
        ("short breaks services statement",),
    ),
    BuiltInPage(
        "localoffer:coverage",
        "What the Local Offer covers",
        "What the law says a Local Offer must include, and where to find each part.",
    ),
    BuiltInPage(
        "localoffer:providers",
        "For clubs and services",
        "Sign in to update your listing, or ask us to add one.",
        ("provider sign in", "provider login", "update my listing", "add a listing", "add my club", "add my service"),
    ),
    BuiltInPage(
        "governance:consultations",
        "Have your say",
        "Consultations that you can take part in, and those that have closed.",
        ("consultations",),
    ),
    BuiltInPage(
        "governance:documents",
        "Strategies and decisions",
        "Our plans for children and young people with special educational needs or disabilities.",
        ("strategies and plans",),
        partial(has_content, "documents"),
    ),
    BuiltInPage(
        "governance:plan",
        "Our plan",
        "What we promised to do this year, and how it is going.",
        ("action plan", "delivery plan"),
        partial(has_content, "plan"),
    ),
    BuiltInPage(
        "governance:indicators",
        "Scorecard: is it getting better?",
        "The main figures for local SEND services, and how they have changed.",
        ("scorecard", "score card", "SEND scorecard", "statistics", "performance figures", "indicators"),
        partial(has_content, "indicators"),
    ),
    BuiltInPage(
        "governance:decisions",
        "Decisions",
        "What the boards have decided, and why.",
        ("board decisions", "decision register"),
        partial(has_content, "decisions"),
    ),
    BuiltInPage(
        "governance:bodies",
        "Boards and meetings",
        "The boards that make decisions about SEND, with their members and meetings.",
        ("committees", "board members"),
        partial(has_content, "bodies"),
    ),
    BuiltInPage(
        "governance:meetings",
        "All meetings",
        "The dates, agendas, papers and minutes of board meetings.",
        ("board meetings", "meeting minutes", "agendas and minutes", "board papers"),
        partial(has_content, "meetings"),
    ),
    BuiltInPage(
        "governance:forward-plan",
        "Forward plan",
        "The decisions that the boards expect to make, and when.",
        ("upcoming decisions",),
        partial(has_content, "forward-plan"),
    ),
    BuiltInPage(
        "governance:scrutiny",
        "Scrutiny",
        "Councillors’ questions and recommendations, and the answers to them.",
        ("scrutiny recommendations",),
        partial(has_content, "scrutiny"),
    ),
)


def register() -> None:
    registry.register_source(registry.DocumentSource(SOURCE, build_documents, _find_document))


def build_documents() -> Iterator[SearchDocument]:
    return (_build_document(page) for page in PAGES if page.is_shown())


def queue_changes() -> None:
    """Queue the pages that have gained their first content or lost their last.

    A job calls this, because that depends on the date and on many tables, some of them written without signals.
    """
    indexed = {entry.id for entry in embedded_engine().held() if entry.source == SOURCE}
    shown = {page.document_id for page in PAGES if page.is_shown()}
    outbox.enqueue(SOURCE, sorted(indexed ^ shown))


def _find_document(document_id: str) -> SearchDocument | None:
    page = next((page for page in PAGES if page.document_id == document_id), None)
    return _build_document(page) if page and page.is_shown() else None


def _build_document(page: BuiltInPage) -> SearchDocument:
    return SearchDocument(
        id=page.document_id,
        kind=PAGE,
        card={NAMES: "\n".join(page.other_names)},
        url=page.get_url() if page.get_url else reverse(page.url_name),
        title=page.title,
        summary=page.summary,
        other_names="\n".join(page.other_names),
        reach="city",
    )
