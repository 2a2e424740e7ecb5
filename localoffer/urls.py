"""Public URLs of the Local Offer, other than Wagtail pages."""

from django.urls import path
from django.views.generic import RedirectView

from localoffer.coverage import views as coverage_views
from localoffer.feedback import views as feedback_views
from localoffer.guides import views as guide_views
from localoffer.listings import views as listing_views
from localoffer.maps import views as map_views
from localoffer.places_to_go import views as place_views
from localoffer.print_packs import views as print_pack_views
from localoffer.providers import claim_views, review_views
from localoffer.providers import views as provider_views
from localoffer.reports import views as report_views
from localoffer.schools import views as school_views
from localoffer.search import views as search_views
from localoffer.shortlist import views as shortlist_views
from localoffer.taxonomy import views as taxonomy_views
from localoffer.waiting_times import views as waiting_time_views
from localoffer.webhooks import views as webhook_views
from localoffer.whats_on import views as whats_on_views
from signpost.private_links import register_signed_converter

register_signed_converter()

app_name = "localoffer"
urlpatterns = [
    path("search/", search_views.search, name="search"),
    path("search/suggestions.json", search_views.suggestions_json, name="suggestions"),
    path("search/map.json", map_views.search_map, name="search-map"),
    path("search/openapi.json", search_views.search_openapi, name="search-openapi"),
    path("search/could-not-find/", search_views.could_not_find, name="could-not-find"),
    path("search.json", search_views.search_json, name="search-json"),
    path("search.atom", search_views.search_atom, name="search-atom"),
    path("changes.atom", webhook_views.changes_atom, name="changes-atom"),
    path("vocabularies/<slug:code>.jsonld", taxonomy_views.vocabulary_skos, name="vocabulary"),
    path("whats-on/", whats_on_views.whats_on, name="whats-on"),
    path("whats-on/map.json", map_views.whats_on_map, name="whats-on-map"),
    path("whats-on/calendar.ics", whats_on_views.whats_on_calendar, name="whats-on-calendar"),
    path("places-to-go/", place_views.places_to_go, name="places-to-go"),
    path("places-to-go/map.json", map_views.places_to_go_map, name="places-to-go-map"),
    path("schools/", school_views.schools, name="schools"),
    path("schools/map.json", map_views.schools_map, name="schools-map"),
    path("schools.json", school_views.schools_json, name="schools-json"),
    path("waiting-times/", waiting_time_views.waiting_times, name="waiting-times"),
    path("my-list/", shortlist_views.my_list, name="my-list"),
    path("my-list/add/", shortlist_views.add, name="my-list-add"),
    path("my-list/remove/", shortlist_views.remove, name="my-list-remove"),
    path("my-list/forget/", shortlist_views.forget, name="my-list-forget"),
    path("my-list/calendar.ics", shortlist_views.calendar, name="my-list-calendar"),
    path("my-list/offline/", shortlist_views.offline, name="my-list-offline"),
    path("my-list/worker.js", shortlist_views.worker, name="my-list-worker"),
    path("letters/<slug:slug>.docx", guide_views.letter, name="letter"),
    path("print/", print_pack_views.print_pack, name="print-pack"),
    path(
        "comments/",
        RedirectView.as_view(pattern_name="you-said-we-did", query_string=True, permanent=True),
        name="comments",
    ),
    path("comments/new/", feedback_views.new_comment, name="new-comment"),
    path("comments/send/", feedback_views.send_comment, name="send-comment"),
    path("comments/<int:pk>/", feedback_views.published_comment, name="comment"),
    path("comments/<signed:token>/", feedback_views.own_comment, name="own-comment"),
    path("comments/<signed:token>/withdraw/", feedback_views.withdraw_comment, name="withdraw-comment"),
    path("confirm-listings/<str:token>/", review_views.still_right, name="confirm-listings"),
    path("confirm-listings/<str:token>/send/", review_views.send_answer, name="send-answer"),
    # Review emails from releases 1 and 2 have this link.
    path("still-right/<str:token>/", RedirectView.as_view(pattern_name="localoffer:confirm-listings", permanent=True)),
    path("annual-report/", report_views.annual_reports, name="annual-reports"),
    path("annual-report/<slug:slug>/", report_views.annual_report, name="annual-report"),
    path("annual-report/<slug:slug>/report.csv", report_views.annual_report_csv, name="annual-report-csv"),
    path("annual-report/<slug:slug>/report.pdf", report_views.annual_report_pdf, name="annual-report-pdf"),
    path("providers/", provider_views.landing_page, name="providers"),
    path("providers/sign-in/", provider_views.request_link, name="provider-sign-in"),
    path("providers/sign-in/sent/", provider_views.link_sent, name="provider-link-sent"),
    path("providers/sign-in/<str:token>/", provider_views.sign_in, name="provider-link"),
    path("providers/sign-out/", provider_views.sign_out, name="provider-sign-out"),
    path("providers/terms/", provider_views.terms, name="provider-terms"),
    path("providers/new/", claim_views.propose, name="propose-listing"),
    path("providers/claim/sent/", claim_views.claim_sent, name="claim-sent"),
    path("providers/claim/<slug:slug>/", claim_views.claim, name="claim-listing"),
    path("providers/listings/<slug:slug>/", provider_views.listing, name="provider-listing"),
    path("providers/listings/<slug:slug>/confirm/", provider_views.still_right, name="provider-confirm"),
    path("providers/listings/<slug:slug>/dates/", provider_views.cancel, name="provider-dates"),
    path("providers/listings/<slug:slug>/availability/", provider_views.availability, name="provider-availability"),
    path("providers/listings/<slug:slug>/change/", provider_views.change, name="provider-change"),
    path("providers/listings/<slug:slug>/change/check/", provider_views.check, name="provider-check"),
    path("providers/listings/<slug:slug>/change/preview/", provider_views.preview, name="provider-preview"),
    path("providers/listings/<slug:slug>/change/discard/", provider_views.discard, name="provider-discard"),
    path("providers/listings/<slug:slug>/change/<slug:page>/", provider_views.change_page, name="provider-change-page"),
    path(
        "providers/listings/<slug:slug>/withdraw/<int:pk>/", provider_views.withdraw_request, name="provider-withdraw"
    ),
    path("short-breaks-statement/", report_views.short_breaks_statement, name="short-breaks-statement"),
    path("short-breaks-statement/statement.pdf", report_views.short_breaks_pdf, name="short-breaks-pdf"),
    path("short-breaks-statement/<slug:code>/", report_views.short_breaks_group, name="short-breaks-group"),
    path("coverage/", coverage_views.coverage, name="coverage"),
    path("coverage/<int:pk>/", coverage_views.coverage_listings, name="coverage-listings"),
    path("services/<slug:slug>/", listing_views.service, name="service"),
    # The listing page has print styles that expand its collapsed sections.
    path("services/<slug:slug>/print/", RedirectView.as_view(pattern_name="localoffer:service"), name="print-service"),
    path("services/<slug:slug>/calendar.ics", listing_views.service_calendar, name="service-calendar"),
    path("services/<slug:slug>/thumbnail/", listing_views.service_thumbnail, name="service-thumbnail"),
    path("services/<slug:slug>/map.json", map_views.service_map, name="service-map"),
    path("services/<slug:slug>/similar.json", listing_views.similar_listings_json, name="similar-json"),
]
