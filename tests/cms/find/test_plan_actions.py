"""Finding a plan's actions by their updates and owners."""

from governance.core.redaction.actions import withhold
from governance.models import Post, Seat
from governance.plan.actions import progress, years
from tests.cms.find.support import create_user, find
from tests.factories import governance as making
from tests.governance.conftest import initial_data, plan
from tests.governance.plan.rounds.conftest import module_data, send
from tests.governance.support import approval_rounds

__all__ = ["initial_data", "module_data", "plan", "send"]  # imported fixtures


def test_only_published_progress_is_found_including_an_earlier_editions(initial_data, plan, send):
    cast = initial_data["cast"]

    def publish(text):
        return progress.add_update(action=plan.therapy, status="red", text=text, by=cast.lead)

    publish("The Children’s Hub opened.")
    progress.remove_update(update=publish("Foxtail"), by=cast.lead)
    withhold(subject=publish("Foxberry"), ground="personal", by=making.council_officer(Post.MONITORING_OFFICER))
    assert send(text="Foxglove", private_note="Foxhole").status_code == 302
    approval_rounds.adopt(cast, years.start_revision(year=plan.year, reason="Targets.", by=cast.lead).edition)

    for user in (create_user("Governance officer"), create_user("Editor")):
        [result] = find(user, "childrens hub speech", "actions")["actions"]
        assert result.snippet == "The <mark>Children’s</mark> <mark>Hub</mark> opened."
        assert not find(user, "fox", "actions")


def test_only_officers_find_an_action_by_its_owner_unless_the_name_is_redacted(initial_data, plan):
    cast = initial_data["cast"]
    seat = making.member(cast.board, Seat.COUNCILLOR, "Zara Quill")
    progress.assign_owner(action=plan.action, owner=seat.person, by=cast.lead)
    officer = create_user("Governance officer")

    assert [each.title for each in find(officer, "zara quill", "actions")["actions"]] == [plan.action.title]
    assert not find(create_user("Editor"), "zara quill", "actions")

    withhold(subject=seat, ground="personal", by=making.council_officer(Post.MONITORING_OFFICER))
    assert not find(officer, "zara quill", "actions")
