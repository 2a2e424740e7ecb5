"""Let Update waiting times add a service to a guide, under the site's rules for publishing a page."""

from django.contrib.auth.base_user import AbstractBaseUser

from cms.starter.actions import change_page
from localoffer.models import GuidePage, GuideService, Service
from localoffer.waiting_times import suggestions


def register() -> None:
    suggestions.register(_link_services)


def _link_services(guide: GuidePage, services: list[Service], by: AbstractBaseUser) -> None:
    def add_services(draft: GuidePage) -> None:
        links = list(draft.key_services.all())
        for service in services:
            links.append(GuideService(service=service, sort_order=len(links)))
        draft.key_services = links

    change_page(guide, add_services, by=by)
