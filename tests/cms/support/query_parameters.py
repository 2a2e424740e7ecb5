"""The query parameters that each public URL reads."""

from governance.decisions.public.decision_list import FILTERS
from localoffer.search.carried import CARRIED

SEARCH = ("q", "near", "miles", "age", "need", "topic", "kind", "day", "time", "cost", "access", "sort", "page", "without",
          "literal", "about", "prefilled", "told", "language", "delivery", "season")  # fmt: skip
WHATS_ON = ("from", "to", "when", "groups", "page", "print", "need", *CARRIED)
ORUK = ("page", "per_page", "search", "format", "full", "full_service", "minimal", "modified_after", "taxonomy_term_id",
        "taxonomy_id", "parent_id", "top_only", "organization_id", "minimum_age", "maximum_age", "start_time", "end_time",
        "day", "postcode", "proximity")  # fmt: skip
DECISIONS = (*FILTERS, "page")
PARAMETERS_BY_URL = {
    "/local-offer/search/": SEARCH,
    "/local-offer/search.json": SEARCH,
    "/local-offer/search.atom": SEARCH,
    "/local-offer/search/suggestions.json": ("q",),
    "/local-offer/whats-on/": WHATS_ON,
    "/local-offer/whats-on/calendar.ics": WHATS_ON,
    "/local-offer/places-to-go/": ("near", "miles", "age", "access", "cost", "day", "page"),
    "/local-offer/schools/": ("near", "miles", "age", "need", "type", "phase", "page"),
    "/local-offer/my-list/calendar.ics": ("ids",),
    "/local-offer/my-list/": ("ids", "then", *CARRIED),
    "/have-your-say/you-said-we-did/": ("theme", "page"),
    "/local-offer/comments/new/": ("service", "guide"),
    "/api/oruk/v3/services": ORUK,
    "/api/oruk/v3/service_at_locations": ORUK,
    "/api/oruk/v3/organizations": ORUK,
    "/api/oruk/v3/taxonomies": ORUK,
    "/api/oruk/v3/taxonomy_terms": ORUK,
    "/decisions/": DECISIONS,
    "/decisions.json": DECISIONS,
    "/decisions.csv": DECISIONS,
    "/meetings/": ("body", "year", "page"),
    "/forward-plan/": ("page",),
    "/strategies/": ("page",),
}
