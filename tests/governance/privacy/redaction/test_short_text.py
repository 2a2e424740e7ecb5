"""A short name is hidden in its record and the copies. Elsewhere, an officer decides about a single word."""

import pytest
from django.urls import reverse

from governance.audit import integrity
from governance.core.ledger import chain
from governance.core.redaction import actions as redaction_actions
from governance.models import AgendaItem, Post, Withholding
from governance.models.hiding.reader import redacted
from governance.privacy.admin.redaction import find_mentions
from tests.factories import governance as making
from tests.governance.privacy.support import erase_row, withhold
from tests.governance.support import officers
from tests.governance.support.public_pages import crawl, text_at, urls_containing

pytestmark = pytest.mark.django_db


@pytest.fixture(scope="module")
def module_data(module_db):
    return {
        "send_board": making.board("SEND Board"),
        "monitoring": making.council_officer(Post.MONITORING_OFFICER),
        "protection": making.council_officer(Post.DATA_PROTECTION_OFFICER),
    }


def save(row):
    with chain.write_transaction():
        return chain.save_with_entry(row, action="item.named", by=making.BY)


def decide_item(send, name):
    """Return an item titled `name`, whose recommendation, decision and minutes repeat it."""
    item = making.item(send)
    item.title = name
    item.recommendation = f"To find a school for {name}."
    save(item)
    making.settle(send, making.record(send, item, wording=f"That {name} starts at Elm School."))
    making.minutes(send, item.meeting, f"The board heard from the family of {name} today.")
    return item


def add_item(meeting, recommendation):
    number = meeting.items.count() + 1
    return save(AgendaItem(meeting=meeting, number=number, title="Buses", recommendation=recommendation))


def public_recommendation(item):
    return redacted(AgendaItem.objects.get(pk=item.pk)).recommendation


@pytest.mark.parametrize("name", ["Mia Lee", "Mia"])
def test_short_title_leaves_every_public_page_and_erasure_does_not_bring_it_back(
    client, send_board, monitoring, protection, name
):
    item = decide_item(send_board, name)
    assert name in text_at(client, item.decisions.get().get_absolute_url())

    withhold(item, monitoring, "title")
    assert urls_containing(crawl(client), name) == []

    erase_row(item, monitoring, protection, part="title")
    assert urls_containing(crawl(client), name) == []
    assert integrity.verify().problems == ()


@pytest.mark.parametrize("name", ["Jo", "Will", "Zoë"])
def test_only_whole_words_are_hidden_and_lifting_restores_them(send_board, monitoring, name):
    item = making.item(send_board)
    item.title = name
    item.recommendation = f"To move {name} to {name}ton School."
    save(item)

    redaction = withhold(item, monitoring, "title")
    assert public_recommendation(item) == f"To move [{redaction.notice[:-1]}] to {name}ton School."

    redaction_actions.lift(withholding=redaction, reason="It is a project.", by=monitoring)
    assert public_recommendation(item) == item.recommendation


def test_erasure_leaves_a_longer_word_that_holds_the_name(send_board, monitoring, protection):
    item = making.item(send_board)
    item.title = "Mia"
    item.recommendation = "To move Mia to Miami House.\nMia agrees."
    save(item)
    withhold(item, monitoring, "title")

    erase_row(item, monitoring, protection, part="title")

    item.refresh_from_db()
    assert item.recommendation == "To move [erased] to Miami House.\n[erased] agrees."
    assert item.history.first().recommendation == item.recommendation
    assert integrity.verify().problems == ()


def test_two_short_words_are_hidden_in_other_items_without_asking(send_board, monitoring):
    item = decide_item(send_board, "Mia Lee")
    other = add_item(item.meeting, "To book a taxi for Mia Lee.")

    assert find_mentions(item) == []
    withhold(item, monitoring, "title")

    assert "Mia Lee" not in public_recommendation(other)


def test_officer_ticks_the_other_records_that_mean_the_child(send_board, monitoring):
    item = decide_item(send_board, "Hope")
    child = add_item(item.meeting, "To book a taxi for Hope.")
    ordinary = add_item(item.meeting, "We hope to add a route.")
    add_item(making.item(send_board, days_ago=40).meeting, "We hope to save money.")
    client = officers.signed_in(monitoring, role="Governance officer")
    url = reverse("governance_admin:act", args=["item", item.pk, "withhold"])

    page = client.get(url)
    offered = [key for key, _ in page.context["form"].fields["also"].choices]
    assert offered == [f"agendaitem:{other.pk}:recommendation" for other in (child, ordinary)]
    assert "We hope to add a route." in officers.text(page)

    client.post(url, {"part": "title", "ground": "personal", "also": offered[:1]})

    assert Withholding.objects.count() == 2
    assert "Hope" not in public_recommendation(item) + public_recommendation(child)
    assert public_recommendation(ordinary) == "We hope to add a route."


def test_form_does_not_reveal_a_redacted_word_to_another_board(send_board, monitoring):
    item = decide_item(send_board, "Hope")
    add_item(item.meeting, "We hope to add a route.")
    withhold(item, monitoring, "title")
    outsider = officers.signed_in(making.board("Other Board").clerk, role="Governance officer")

    page = outsider.post(reverse("governance_admin:act", args=["item", item.pk, "withhold"]))

    assert "also" not in page.context["form"].fields
