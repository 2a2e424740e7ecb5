"""What search adds to the editors' admin. Only registers."""

from wagtail import hooks

from search.crisis.admin import CrisisContactViewSet
from search.synonyms.admin import SearchWordsViewSetGroup
from search.unmet_needs.admin import UnmetNeedViewSet


@hooks.register("register_admin_viewset")
def register_screens() -> list[object]:
    return [CrisisContactViewSet(), SearchWordsViewSetGroup(), UnmetNeedViewSet()]
