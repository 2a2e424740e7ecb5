"""Every public kind of record can be redacted, held and erased in the admin. A new kind needs a row in the demo."""

import pytest
from django.urls import reverse

from governance.audit import integrity
from governance.core.files import actions as file_actions
from governance.core.ledger import chain
from governance.core.ledger.registry import get_model
from governance.core.ledger.serializers import subject_of
from governance.models import Appendix, Edition, Erasure, ErasureRequest, FeedbackTheme, LegalHold, Person, Withholding
from governance.models.hiding.columns import SLUG_COLUMN
from governance.models.hiding.kinds import KINDS
from governance.models.hiding.reader import redacted
from governance.privacy.erasure import blockers as erasure_blockers
from governance.states import EditionState
from search.indexing import outbox
from signpost.database.erasure import ERASED
from tests import accounts
from tests.factories.governance import BY


def act_url(row, action):
    kind = KINDS[row._meta.model_name]
    return reverse("governance_admin:act", args=[kind.slug or kind.name, row.pk, action])


def act(client, row, action, **data):
    response = client.post(act_url(row, action), data)
    assert response.status_code == 302, (subject_of(row), action, list(response.context["messages"]))


def texts(row, *, as_public=False):
    row = type(row)._base_manager.get(pk=row.pk)
    row = redacted(row) if as_public else row
    values = (getattr(row, column) for column in KINDS[row._meta.model_name].public if column != SLUG_COLUMN)
    return {value for value in values if value}


def pick_row(kind):
    """Return a row that is no longer needed and has not been redacted, with text if any has."""
    taken = {*Withholding.objects.values_list("subject", flat=True), *Erasure.objects.values_list("subject", flat=True)}
    taken |= {subject_of(each.file) for each in Appendix.objects.all()}  # erased with the appendix
    rows = [row for row in get_model(kind.name)._base_manager.order_by("pk") if subject_of(row) not in taken]
    return next(
        row for row in sorted(rows, key=lambda row: not texts(row)) if not erasure_blockers.still_needed_errors(row)
    )


@pytest.mark.release
@outbox.defer_indexing()  # each redaction would index every decision again
def test_every_public_kind_can_be_redacted_held_and_erased(demonstration):
    monitoring, protection = (
        accounts.client_for(Person.objects.get(user__email=f"{name}@example.org").user)
        for name in ("monitoring", "dpo")
    )
    with chain.write_transaction():
        file_actions.store_file(name="Letter from a parent.txt", data=b"A letter", by=BY)
        edition = Edition.objects.get(title="Offer for new places")
        edition.state = EditionState.WITHDRAWN
        chain.save_with_entry(edition, action="edition.withdrawn", by=BY)
    rows = [pick_row(kind) for kind in KINDS.values() if kind.is_redactable]

    for row in rows:
        page = monitoring.get(reverse("governance_admin:record", args=subject_of(row).split(":")))
        offered = {each.url for each in page.context["available_actions"]}
        assert {act_url(row, action) for action in ("withhold", "erase", "hold")} <= offered
        form = monitoring.get(reverse("governance_admin:withhold"), {"reference": subject_of(row)}, follow=True)
        assert form.redirect_chain == [(act_url(row, "withhold"), 302)]
    for row in rows:
        act(monitoring, row, "withhold", ground="personal")
        assert all("Withheld on" in text for text in texts(row, as_public=True)), subject_of(row)
    for row in rows:
        act(protection, row, "hold", reason="An inquiry.")
        assert protection.post(act_url(row, "erase"), {"basis": "court", "reason": "Ordered."}).status_code == 422
        act(protection, LegalHold.objects.get(lifted_at=None), "lift", reason="It has ended.")
        act(protection, row, "erase", basis="court", reason="Ordered.")
        act(monitoring, ErasureRequest.objects.get(state="asked"), "approve", checked="on")
        assert texts(row) <= {ERASED}, subject_of(row)

    assert integrity.verify().problems == ()


@pytest.mark.release
def test_a_theme_does_not_take_the_heading_that_it_links_to_with_it(demonstration):
    monitoring, protection = (
        accounts.client_for(Person.objects.get(user__email=f"{name}@example.org").user)
        for name in ("monitoring", "dpo")
    )
    theme = FeedbackTheme.objects.get(title="A new special school")
    theme.section = heading = "What we want to change"
    with chain.write_transaction():
        chain.save_with_entry(theme, action="feedbacktheme.updated", by=BY)

    def snapshot():
        return redacted(theme.edition.pins.latest("pk")).html

    act(monitoring, theme, "withhold", ground="personal")
    assert heading in snapshot()

    act(protection, theme, "erase", basis="court", reason="Ordered.")
    act(monitoring, ErasureRequest.objects.get(state="asked"), "approve", checked="on")
    assert texts(theme) == {ERASED}
    assert heading in snapshot()
    assert FeedbackTheme.objects.filter(section=heading).exists()
