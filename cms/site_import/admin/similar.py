"""The screen that asks about old pages that resemble a page on this site."""

from cms.models import OldPage
from cms.site_import.admin.review import TreeView


class SimilarPagesView(TreeView):
    template_name = "wagtailadmin/site_import/similar.html"
    page_title = "Compare similar pages"

    def get_rows(self) -> list[tuple[OldPage, int]]:
        return [(old_page, 0) for old_page in self.similar_pages]
