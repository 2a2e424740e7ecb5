"""Withdrawing a draft publishes nothing."""

from governance.approvals.actions import submit
from tests.governance.support.public_pages import crawl


def test_draft_that_was_never_submitted_stays_private(client, send_board, edition):
    submit.withdraw_edition(edition=edition, reason="Not needed.", by=send_board.lead)

    assert client.get(edition.document.get_absolute_url()).status_code == 404
    for url, text in crawl(client).items():
        assert edition.title not in text, url
        assert edition.document.get_absolute_url() not in text, url
