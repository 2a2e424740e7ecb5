"""Fill Wagtail's reference index for pages that were saved without it."""

from django.db import transaction
from wagtail.models import Page, ReferenceIndex


@transaction.atomic
def index_links() -> None:
    """Count each page's links without changing its text. A path becomes a reference when the page is next edited."""
    for page in Page.objects.specific():
        ReferenceIndex.create_or_update_for_object(page)
