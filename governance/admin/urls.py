"""URLs under /admin/governance/. The ModelAdmin URLs are in viewsets.py."""

from django.urls import path, re_path

from governance.admin.conditions import views as condition_views
from governance.admin.views import (
    bodies,
    dashboard,
    data_protection,
    editions,
    imports,
    ledger,
    my_papers,
    record_detail,
    registers,
)
from governance.admin.views.actions import registry as action_registry
from governance.admin.views.meetings import packs
from governance.admin.views.meetings import papers as paper_views
from governance.admin.views.meetings import views as meeting_views

app_name = "governance_admin"
urlpatterns = [
    path("", dashboard.index, name="desk"),
    path("editions/", editions.editions, name="editions"),
    path("editions/new/", editions.new, name="edition-new"),
    path("documents/new/", editions.new_document, name="document-new"),
    path("editions/<int:pk>/", editions.edition, name="edition"),
    path("editions/<int:pk>/download.<slug:form>", editions.download, name="edition-download"),
    path("editions/<int:pk>/submit/", editions.submit, name="edition-submit"),
    path("editions/<int:pk>/agenda/", editions.put_on_agenda, name="edition-list"),
    path("meetings/", meeting_views.meetings, name="meetings"),
    path("meetings/new/", meeting_views.schedule, name="meeting-new"),
    path("meetings/<int:pk>/", meeting_views.meeting, name="meeting"),
    path("meetings/<int:pk>/hold/", meeting_views.hold, name="meeting-hold"),
    path("meetings/<int:pk>/attendance/", meeting_views.take_attendance, name="meeting-attendance"),
    path("meetings/<int:pk>/quorum/", meeting_views.preview_quorum, name="meeting-quorum"),
    path("meetings/<int:pk>/items/", meeting_views.list_item, name="meeting-items"),
    path("meetings/<int:pk>/print/pack/", packs.index, name="meeting-packs"),
    path("meetings/<int:pk>/print/pack/pdf/", packs.file, name="meeting-pack-pdf"),
    path("meetings/<int:pk>/packs/<slug:slug>/", packs.file, name="pack-file"),
    path("meetings/<int:pk>/files/<slug:sha256>/", packs.original, name="pack-original"),
    path("meetings/<int:pk>/print/<slug:kind>/", meeting_views.printed, name="printed"),
    path("meetings/<int:pk>/print/<slug:kind>/<slug:form>/", meeting_views.printed_file, name="printed-file"),
    path("items/<int:pk>/", meeting_views.write_up, name="item"),
    path("papers/<int:pk>/", paper_views.open_paper, name="paper"),
    path("decisions/<int:pk>/confirm/", meeting_views.confirm, name="decision-confirm"),
    path("decisions/<int:pk>/changes/", condition_views.changes, name="decision-changes"),
    path("decisions/<int:pk>/changes/download/", condition_views.download_changes, name="decision-changes-file"),
    path("bodies/<int:pk>/terms/", bodies.agree_terms, name="terms-new"),
    path("bodies/<int:pk>/appointments/", bodies.appoint, name="appointment-new"),
    path("bodies/<int:pk>/members/", bodies.seat_member, name="membership-new"),
    re_path(r"^(?P<kind>terms|appointment|membership)/(?P<pk>[0-9]+)/end/$", bodies.end, name="end"),
    path("actions/<slug:kind>/<int:pk>/<slug:name>/", action_registry.perform_action, name="act"),
    path("imports/meeting/", imports.MeetingImportView.as_view(), name="import-meeting"),
    path("imports/decisions/", imports.DecisionsImportView.as_view(), name="import-decisions"),
    path("records/<slug:kind>/<int:pk>/", record_detail.record, name="record"),
    path("records/<slug:kind>/<int:pk>/<slug:column>/", record_detail.file, name="record-file"),
    path("minutes/<int:pk>/signed/", meeting_views.signed, name="minutes-signed"),
    path("withheld/new/", record_detail.withhold, name="withhold"),
    path("subject-access/", data_protection.subject_access_search, name="disclosure"),
    path("subject-access/comments/<int:pk>/", data_protection.erase_page_comments, name="page-comments"),
    path("disposal/", data_protection.disposal, name="disposal"),
    path("disposal/request/", data_protection.request_disposal, name="disposal-request"),
    path("disposal/approve/", data_protection.approve_disposal, name="disposal-approve"),
    path("erasures/<int:pk>/receipt/", data_protection.receipt, name="erasure-receipt"),
    path("your-papers/", my_papers.own_papers, name="own-papers"),
    *registers.get_urlpatterns(),
    path("ledger/", ledger.ledger, name="ledger"),
    path("ledger/entries/", ledger.entries, name="ledger-entries"),
    path("ledger/verify/", ledger.verify, name="ledger-verify"),
    path("ledger/export/", ledger.export, name="ledger-export"),
]
