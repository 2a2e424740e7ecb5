"""List the URLs of the governance admin."""

from collections.abc import Iterable, Iterator
from urllib.parse import quote_plus

from django.db.models import Model
from django.urls import reverse

from governance.approvals.admin.viewsets import RouteStageViewSet, RouteViewSet
from governance.bodies.admin.viewsets import BodyAdmin, PersonAdmin
from governance.decisions.admin.views import DecisionViewSet
from governance.meetings.exports import registry as export_registry
from governance.models import AgendaItem, Decision, LedgerEntry, LedgerPayload, Route
from governance.overview import record_page
from governance.ui import site
from governance.ui.buttons import registry as action_registry
from governance.ui.meeting_steps import Step, get_step_url
from governance.ui.record_urls import get_detail_url, get_item_url
from signpost.exports.formats import FORMATS

VIEWSETS = (DecisionViewSet(), RouteViewSet(), RouteStageViewSet(), *site.get_registers())


def admin_urls_for(item: AgendaItem, *, words: str) -> list[str]:
    """Return every admin URL related to the item, and searches for `words`."""
    return [
        *_section_urls(item),
        *_meeting_urls(item),
        *_record_urls(),
        *_register_urls(words),
        *_viewset_urls(words),
        *_draft_urls(item, words),
    ]


def _section_urls(item: AgendaItem) -> Iterator[str]:
    yield reverse("wagtailadmin_home")
    yield reverse("governance_admin:ledger-entries") + "?as=json"
    edition = item.submission.passage.edition
    numbers = {"edition": edition.pk, "meeting": item.meeting_id, "item": item.pk}
    for pattern in site.admin_urls.get_patterns():
        name, wanted = f"governance_admin:{pattern.name}", set(pattern.pattern.converters)
        if wanted == {"pk"}:
            yield reverse(name, args=[numbers.get(pattern.name.partition("-")[0], 1)])
        elif not wanted and pattern.name != "end":
            yield reverse(name)


def _meeting_urls(item: AgendaItem) -> Iterator[str]:
    yield get_item_url(item)
    yield from (get_step_url(item.meeting, step) for step in Step)
    for kind in export_registry.KINDS:
        yield reverse("governance_admin:printed", args=[item.meeting_id, kind])
        for form in FORMATS:
            yield reverse("governance_admin:printed-file", args=[item.meeting_id, kind, form])


def _record_urls() -> Iterator[str]:
    for kind, model in record_page.KINDS.items():
        for pk in _sample_pks(model):
            yield reverse("governance_admin:record", args=[kind, pk])
    for word, model in action_registry.MODELS.items():
        for pk in model._base_manager.values_list("pk", flat=True):
            yield from (
                reverse("governance_admin:act", args=[word, pk, name]) for name in action_registry.ACTIONS.get(word, {})
            )


def _sample_pks(model: type[Model]) -> Iterable[int]:
    """Return a model's primary keys. For the ledger, one per action is enough, because they render alike."""
    if model not in (LedgerEntry, LedgerPayload):
        return model._base_manager.values_list("pk", flat=True)
    done = {entry.action: entry for entry in LedgerEntry.objects.select_related("payload")}
    return [entry.pk if model is LedgerEntry else entry.payload.pk for entry in done.values()]


def _register_urls(words: str) -> Iterator[str]:
    for register in (BodyAdmin(), PersonAdmin()):
        for pattern in register.get_admin_urls_for_registration():
            wanted = pattern.pattern.converters
            for row in register.model.objects.all() if wanted else [None]:
                yield reverse(pattern.name, kwargs=dict.fromkeys(wanted, row.pk) if row else {})
        yield f"{reverse(register.url_helper.get_action_url_name('index'))}?q={quote_plus(words)}"


def _viewset_urls(words: str) -> Iterator[str]:
    for viewset in VIEWSETS:
        for pattern in viewset.get_urlpatterns():
            if pattern.pattern.converters:
                yield from (viewset.get_url(pattern.name, row.pk) for row in viewset.model.objects.all())
            else:
                yield viewset.get_url(pattern.name)
        if viewset.search_fields:
            yield f"{viewset.get_url('index')}?q={quote_plus(words)}"
    for register in (DecisionViewSet(), *site.get_registers()):
        yield from (f"{register.get_url('index')}?export={form}" for form in ("csv", "xlsx"))
    for row in (*Decision.records.all(), *Route.objects.all()):
        yield get_detail_url(row)


def _draft_urls(item: AgendaItem, words: str) -> Iterator[str]:
    page = item.submission.passage.edition.page
    yield reverse("page-download", args=[page.pk, "docx"])
    yield reverse("governance_admin:edition-download", args=[item.submission.passage.edition_id, "docx"])
    for name in ("edit", "view_draft", "history", "copy"):
        yield reverse(f"wagtailadmin_pages:{name}", args=[page.pk])
    for name in ("revisions_revert", "revisions_view"):
        yield reverse(f"wagtailadmin_pages:{name}", args=[page.pk, page.latest_revision.pk])
    yield reverse("wagtailadmin_pages:revisions_compare", args=[page.pk, "earliest", "latest"])
    yield reverse("wagtailadmin_explore", args=[page.get_parent().pk])
    yield f"{reverse('wagtailadmin_pages:search')}?q={quote_plus(words)}"
