"""The public forward plan."""

from governance.meetings.forward_plan import selectors as forward_plan_selectors
from governance.ui.public.pages import Content, public_page, render_content


@public_page()
def plan() -> Content:
    return render_content("governance/meetings/forward_plan.html", {"plan": forward_plan_selectors.get_forward_plan()})
