"""The public "You said, we did" page, which covers the strategies and the Local Offer."""

from dataclasses import replace

from governance.coproduction.public import list_public_records
from governance.ui.public.pages import Content, public_page, render_content
from localoffer.feedback.selectors import get_comments_page
from localoffer.models import Theme
from signpost import settable_clock


@public_page("theme", "page")
def you_said_we_did(theme: str = "", page: str = "") -> Content:
    comments = get_comments_page(theme=theme, page=page, today=settable_clock.today())
    context = {"records": list_public_records(), "page": comments, "themes": Theme.choices}
    # A family's "called in" is not the committee term.
    return replace(render_content("cms/you_said_we_did.html", context), terms=[])
