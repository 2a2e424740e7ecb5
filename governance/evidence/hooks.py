"""Register the screens for the evidence behind priorities."""

from governance.evidence.admin import citations, viewsets
from governance.ui import site
from governance.ui.home_tasks import OfficerTasks
from signpost import features

features.add_viewsets(
    viewsets.EvidenceViewSet(),
    viewsets.CriterionViewSet(),
    viewsets.NationalDocumentViewSet(),
    viewsets.FindingViewSet(),
)
site.delivery_menu.add("Evidence", "evidence_admin:index", icon="doc-full", order=30)
features.add_tasks(OfficerTasks(citations.get_tasks))
