"""The register of decisions as a CSV file."""

import csv
from io import StringIO

import pytest

from governance.states import Outcome
from tests.factories import governance as making


def rows_of(text):
    return list(csv.DictReader(StringIO(text.removeprefix("\ufeff"))))


@pytest.mark.django_db
def test_decisions_csv(client, send_board, item):
    decision = making.record(send_board, item)

    rows = rows_of(client.get("/decisions.csv").content.decode())

    assert [(row["id"], row["outcome"], row["body"]) for row in rows] == [
        (str(decision.pk), Outcome.APPROVED, "SEND Board")
    ]
    assert rows[0]["fingerprint"] == decision.pin.fingerprint


@pytest.mark.django_db
def test_decisions_csv_is_filtered(client, send_board, item):
    making.record(send_board, item)

    assert rows_of(client.get("/decisions.csv?body=send-board").content.decode())
    assert rows_of(client.get("/decisions.csv?body=nobody").content.decode()) == []
