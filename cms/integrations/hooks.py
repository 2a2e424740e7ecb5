"""Register the integrations that have no folder of their own."""

from django.urls import path
from wagtail import hooks

from cms import site
from cms.integrations import guide_owners, inspection_pack
from cms.integrations.site_details import get_main_contact
from cms.integrations.waiting_times import list_service_waits
from cms.integrations.you_said_we_did import you_said_we_did
from governance.overview.brief.waits import WAITS_HOOK
from governance.privacy.subject_access import SEARCH_HOOK
from governance.reports.pack_contents import SECTIONS_HOOK
from localoffer.reviews.guides import questions
from localoffer.shared_contacts.presenters import MAIN_CONTACT_HOOK

hooks.register(MAIN_CONTACT_HOOK, get_main_contact)
hooks.register(SECTIONS_HOOK, inspection_pack.list_sections)
hooks.register(WAITS_HOOK, list_service_waits)
hooks.register(questions.LIST_HOOK, guide_owners.list_open_questions)
hooks.register(questions.SAVE_HOOK, guide_owners.save_answers)
hooks.register(SEARCH_HOOK, guide_owners.find_matches)
site.public_urls.add(path("have-your-say/you-said-we-did/", you_said_we_did, name="you-said-we-did"))
