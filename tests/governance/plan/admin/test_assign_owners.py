import pytest
from django.urls import reverse

from governance.exceptions import ActionError
from governance.models import Person, PlanAction
from governance.plan.actions import content, progress
from tests.errors import raises_code
from tests.factories import governance as making
from tests.governance.support import approval_rounds, plans

NEW = {"name": "Nia Nurse", "email": "nia@nhs.example"}


@pytest.mark.parametrize("is_approved", [False, True])
def test_the_lead_gives_posts_to_a_new_person(cast, lead, is_approved):
    plan = plans.draft_plan(cast)
    first, _, third, fourth = (
        content.add_action(priority=plan.priority, title="A", owner_title=post, due_on=plan.year.ends_on, by=cast.lead)
        for post in ("DCO", "DCO", "", "")
    )
    if is_approved:
        approval_rounds.adopt(cast, plan.year.edition)
    url = reverse("plan_admin:assign-owners", args=[plan.year.pk])
    data = {f"{name}-{action.pk}": value for action in (first, third) for name, value in NEW.items()}
    data[f"owner-{fourth.pk}"] = cast.lead.pk

    form = lead.post(url, data | {f"email-{first.pk}": "", f"name-{fourth.pk}": "Al"}).context["form"]
    assert form.has_error(f"email-{first.pk}", "required")
    assert form.has_error(f"owner-{fourth.pk}", "two_owners")
    lead.post(url, data)

    nia = Person.objects.get(**NEW, user=None)
    assert [each.owner for each in PlanAction.objects.all()] == [plan.owner, nia, nia, nia, cast.lead]


def test_refuses_an_owner_as_assigner_and_another_persons_address(cast):
    plan = plans.draft_plan(cast)
    with raises_code(ActionError, "not_partnership_officer"):
        progress.assign_owners(assignments=[(Person(**NEW), [])], by=plan.owner)
    with raises_code(ActionError, "email_taken"):
        progress.assign_owners(assignments=[(Person(name="Al", email=plan.owner.user.email.upper()), [])], by=cast.lead)


def test_a_person_with_no_email_address_is_not_added_twice(cast, lead):
    plan = plans.draft_plan(cast)
    making.person(NEW["name"])
    data = {f"{name}-{plan.action.pk}": value for name, value in NEW.items()}

    form = lead.post(reverse("plan_admin:assign-owners", args=[plan.year.pk]), data).context["form"]

    assert form.has_error(f"name-{plan.action.pk}", "already_listed")
