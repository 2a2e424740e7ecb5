"""Read and change a row of the coverage checklist."""

from localoffer.coverage.selectors import RowCoverage, get_checklist
from localoffer.models import CoverageRow


def get_checklist_line(code: str) -> RowCoverage:
    return next(each for each in get_checklist().lines if each.row.code == code)


def set_requirement(code: str, *, listings: int = 0, guides: int = 0) -> None:
    CoverageRow.objects.filter(code=code).update(listings_needed=listings, guides_needed=guides)
