"""Match each citation of a replaced JSNA or self-evaluation to the same finding or criterion in the edition in force."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date

from django.db.models import Q, QuerySet

from governance.documents.amendments import ENDED
from governance.documents.approval_status import PublicAccess
from governance.evidence import selectors
from governance.models import Body, Citation, Edition, Finding, Judgement
from governance.states import EditionState

_LIVE = (EditionState.DRAFTING, EditionState.IN_GOVERNANCE, EditionState.ADOPTED, EditionState.IN_FORCE)


@dataclass(frozen=True, slots=True)
class Replacement:
    """The evidence that a citation points at, and its match in `edition` if it has one."""

    citation: Citation
    old: Finding | Judgement
    edition: Edition
    new: Finding | Judgement | None

    @property
    def is_in_approved_plan(self) -> bool:
        return self.citation.priority.year.edition.state in (EditionState.ADOPTED, EditionState.IN_FORCE)


def get_outdated_citations(bodies: Iterable[Body]) -> QuerySet[Citation]:
    return Citation.objects.filter(
        Q(finding__edition__state__in=ENDED) | Q(judgement__edition__state__in=ENDED),
        is_removed=False,
        priority__is_removed=False,
        priority__year__edition__state__in=_LIVE,
        priority__year__edition__document__overseen_by__in=bodies,
    )


def list_replacements(bodies: Iterable[Body], on: date) -> list[Replacement]:
    """Return the replacements for these boards' draft and current plans. An ended plan keeps what it was based on."""
    outdated = get_outdated_citations(bodies).select_related(
        "priority__year__edition", "finding", "judgement__criterion"
    )
    cited = {}
    for citation in outdated.order_by("priority", "pk"):
        old = citation.finding or citation.judgement
        if old and citation.priority.year.ends_on >= on:
            cited[citation] = old

    editions = selectors.find_public_editions({old.edition_id for old in cited.values()}, on)
    matchers: dict[Edition, _Matcher] = {}
    replacements = []
    for citation, old in cited.items():
        _, in_force = editions.get(old.edition_id, (None, None))
        if in_force is None or in_force.edition.is_withheld:
            continue
        edition = in_force.edition
        if edition not in matchers:
            matchers[edition] = _Matcher(in_force)
        replacements.append(Replacement(citation, old, edition, matchers[edition].find(old)))
    return replacements


class _Matcher:
    """An edition's evidence, looked up by that of any earlier edition."""

    def __init__(self, access: PublicAccess) -> None:
        of_document = Finding.objects.filter(edition__document=access.edition.document_id)
        self._sources: dict[int, int | None] = dict(of_document.values_list("pk", "copied_from"))
        findings = access.edition.findings.filter(is_removed=False)
        self._by_origin = {self._get_origin(finding.pk): finding for finding in findings}
        self._by_title = {finding.title: finding for finding in findings}
        self._by_criterion = {
            judgement.criterion_id: judgement for judgement in selectors.list_public_judgements(access)
        }

    def find(self, old: Finding | Judgement) -> Finding | Judgement | None:
        if isinstance(old, Judgement):
            return self._by_criterion.get(old.criterion_id)
        return self._by_origin.get(self._get_origin(old.pk)) or self._by_title.get(old.title)

    def _get_origin(self, finding_id: int) -> int:
        while source := self._sources[finding_id]:
            finding_id = source
        return finding_id
