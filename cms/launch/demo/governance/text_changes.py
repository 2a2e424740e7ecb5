"""The change that the first board asked for in the draft strategy, and the chair's sign-off."""

from datetime import datetime, timedelta

from cms.launch.demo.dates import as_of
from cms.launch.demo.governance.steps import get_person
from cms.models import StrategyPage
from governance.decisions.conditions.actions import send_changes
from governance.decisions.conditions.delegates import actions as delegate_actions
from governance.documents import implications
from governance.documents.actions.implications import Review
from governance.models import Condition, Edition

ADDED = "<p>Every term we will tell families what has changed, through the parent carer forum and this website.</p>"


def load(edition: Edition, at: datetime) -> None:
    condition = Condition.objects.get(changes_text=True, decision__pin__edition=edition)
    # A review counts only if it is later than the edit.
    with as_of(at - timedelta(hours=1)):
        page = StrategyPage.objects.get(pk=edition.page_id).get_latest_revision_as_object()
        page.body.extend([("heading", "Telling you how it is going"), ("paragraph", ADDED)])
        page.save_revision(user=get_person("lead").user)
    with as_of(at):
        reviews = [Review(line.kind) for line in implications.list_to_review(edition, since=condition.decision.pin)]
        sent = send_changes.send_for_sign_off(
            decision=condition.decision, implication_reviews=reviews, by=get_person("lead")
        )
    with as_of(at + timedelta(hours=2)):
        comment = "The strategy has a new section on reporting progress to families."
        delegate_actions.review_changes(
            condition=condition, version=sent, is_met=True, comment=comment, by=get_person("chair")
        )
