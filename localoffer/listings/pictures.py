"""Choose a listing's picture: its photo, the editor's drawing, or a drawing of its sort or topic."""

import re
from collections.abc import Collection, Iterable
from typing import NamedTuple

from django.urls import reverse

from localoffer.listings.presenters.wording import is_about_danger
from localoffer.models import Kind, Service
from localoffer.models.browse.illustrations import TERM_ILLUSTRATIONS, Illustration
from localoffer.models.services.listing import ABUSE_PATTERN
from localoffer.models.services.scenes import Scene
from localoffer.taxonomy.sorts import PLACE_ROLES, Mention, Role, read_description, read_name
from search.documents import LEISURE_TOPIC

_BEREAVEMENT = r"bereave|grie[fv]|widow|died\b|dying|death|(?:baby|child|pregnancy) loss|miscarriage|stillbirth|funeral"
_END_OF_LIFE = r"hospice|palliative|end.of.life|life.(?:limit|shorten|threaten)|terminal(?:ly)? ill"
_CRISIS = r"crisis|suicid|self.?harm|eating disorder"
_HARM = r"rape\b|assault|exploit|neglect|trauma|child protection"
_DISTRESSING = re.compile(rf"{ABUSE_PATTERN}|\b(?:{_BEREAVEMENT}|{_END_OF_LIFE}|{_CRISIS}|{_HARM})")
_OUTING_KINDS = (Kind.ACTIVITY, Kind.EVENT)
_USUAL_ILLUSTRATIONS: dict[str, str] = {
    Kind.CHILDCARE: Illustration.BLOCKS,
    Kind.SETTING: Illustration.SCHOOL,
    Kind.HELPLINE: Illustration.TALKING,
}


class Picture(NamedTuple):
    """At most one is set. The search index stores them, so a drawing is a static file's path and not its URL."""

    photo: str = ""
    drawing: str = ""


NO_PICTURE = Picture()


def choose_picture(service: Service) -> Picture:
    """Return the picture of a listing that was fetched `with_parts`."""
    if service.photo_id:
        return Picture(photo=reverse("localoffer:service-thumbnail", args=[service.slug]))
    if service.drawing == Scene.NONE:
        return NO_PICTURE
    if not service.drawing and _is_distressing(service):
        return NO_PICTURE
    topics = _get_topics(service)
    if scene := service.drawing or _choose_scene(service, topics):
        return Picture(drawing=f"localoffer/scenes/{scene}.svg")
    return Picture(drawing=f"localoffer/illustrations/{_choose_illustration(service, topics)}.svg")


def _is_distressing(service: Service) -> bool:
    text = f"{service.name}\n{service.alternate_name}\n{service.description}"
    if _DISTRESSING.search(text.lower()) or is_about_danger(service):
        return True
    return any(place.location.mask_exact_address for place in service.places.all())


def _get_topics(service: Service) -> list[str]:
    """Return the codes of the listing's topics and their parents, in a fixed order."""
    codes: set[str] = set()
    for link in service.terms.all():
        if link.term.vocabulary.code == "topic":
            codes.update(link.term.codes)
    return sorted(codes)


def _choose_scene(service: Service, topics: list[str]) -> str:
    """Return "" if no scene is known to suit the listing."""
    if service.is_place_to_go:
        return _find_sort(service, PLACE_ROLES) or _find_sort(service, (Role.ACTIVITY,))
    if service.kind == Kind.SUPPORT_GROUP:
        return Scene.PARENTS_GROUP
    is_leisure = not topics or LEISURE_TOPIC in topics
    if service.kind in _OUTING_KINDS:
        return _find_sort(service, (Role.ACTIVITY, *PLACE_ROLES), reads_description=is_leisure)
    # "Service" is the default type, so it includes imported clubs.
    if service.kind == Kind.SERVICE and is_leisure and read_name(service.name).role != Role.NOT_A_PLACE:
        return _find_sort(service, (Role.ACTIVITY,), reads_description=False)
    return ""


def _find_sort(service: Service, roles: tuple[Role, ...], *, reads_description: bool = True) -> str:
    """Return the sort that the listing says it is, or "" if it names none or several."""
    name = read_name(service.name)
    # A name ends with what it is, as in "Castle Park". But only a place is sure to be the "trail" or "wood" of its name.
    sure_roles = [role for role in roles if service.is_place_to_go or role != Role.ENDING]
    if named := _list_sorts(name.subject, sure_roles):
        return named[-1]
    if not reads_description:
        return ""
    description = read_description(service.description)
    # A description starts with what it is, and then mentions other things in passing.
    for mentions in (description.subject, (*description.mentions, *name.mentions)):
        sorts = set(_list_sorts(mentions, roles))
        if len(sorts) == 1:
            return sorts.pop()
    return ""


def _list_sorts(mentions: Iterable[Mention], roles: Collection[Role]) -> list[str]:
    return [mention.sort for mention in mentions if mention.role in roles]


def _choose_illustration(service: Service, topics: list[str]) -> str:
    if service.kind in _USUAL_ILLUSTRATIONS:
        return _USUAL_ILLUSTRATIONS[service.kind]
    if service.kind in _OUTING_KINDS and LEISURE_TOPIC in topics:
        return TERM_ILLUSTRATIONS[LEISURE_TOPIC]
    return next((TERM_ILLUSTRATIONS[code] for code in topics if code in TERM_ILLUSTRATIONS), Illustration.SIGNPOST)
