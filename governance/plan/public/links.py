"""Lead from a strategy, or from a plan's document, to the pages that show progress."""

from dataclasses import dataclass
from datetime import date

from governance.documents.selectors import PublicEdition
from governance.models import Document, PlanYear, Priority
from governance.plan import selectors
from governance.plan.progress import PriorityProgress
from governance.plan.public.presenters import Overview
from governance.plan.strategy import section_key
from governance.ui.public.cache import cache_as_public


@dataclass(frozen=True, slots=True)
class Delivery:
    """The public plans that deliver a document, main plan first, and their priorities."""

    plans: list[PlanYear]
    priorities: list[PriorityProgress]

    def matched_to(self, title: str) -> list[tuple[Priority, Overview]]:
        """Return the priorities that deliver the strategy's section with this title, with their progress."""
        key = section_key(title)
        matched = [progress for progress in self.priorities if progress.priority.strategy_section == key]
        return [(progress.priority, Overview(progress.actions, ())) for progress in matched]


@cache_as_public
def load_delivery(document_id: int, today: date) -> Delivery:
    linked = [year for year in selectors.list_years() if _delivers(year, document_id)]
    plans = selectors.current_years(today, years=selectors.approved_years(today, years=linked))
    priorities = [progress for year in plans for progress in selectors.priorities_with_latest_progress(year)]
    return Delivery(plans, [progress for progress in priorities if not progress.priority.is_withheld])


def list_edition_plans(public: PublicEdition) -> list[PlanYear]:
    """Return the plan that the edition holds, or the plans that deliver it while it is in force."""
    edition = public.edition
    if edition.is_withheld:
        return []
    if edition.document.kind == Document.Kind.ACTION_PLAN:
        return list(PlanYear.objects.filter(edition=edition).select_related("edition__document"))
    if public.is_in_force:
        return load_delivery(edition.document_id, public.on).plans
    return []


def _delivers(year: PlanYear, document_id: int) -> bool:
    document = year.edition.document
    if document.is_withheld or year.edition.is_withheld:
        return False
    return document_id in (document.pk, document.delivers_id)
