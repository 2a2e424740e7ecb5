"""The examples on the manual's Python API page, run in order."""

import re

from django.contrib.auth import get_user_model

from governance.indicators.charts import build_panels
from localoffer.models import Schedule
from tests.databases import ROOT
from tests.factories import governance as making
from tests.governance.indicators.tables import row, table


def test_the_examples_run(council, tmp_path, monkeypatch):
    # A Saturday club alone has no session left this week on a Saturday afternoon.
    Schedule.objects.filter(byday="SA").update(byday="SA,SU")
    board = making.board("SEND Board")
    get_user_model().objects.filter(pk=board.clerk.user_id).update(email="clerk@example.gov.uk")
    making.adopted(board)
    item = making.item(board)
    (tmp_path / "plans.csv").write_bytes(table(row(2024, 500), columns="plans").read())
    monkeypatch.chdir(tmp_path)
    page = (ROOT / "docs/reference/python-api.md").read_text()

    script = {}
    for example in re.findall(r"```python\n(.*?)```", page, re.DOTALL):
        exec(example, script)

    for name in ("names", "titles", "sessions", "decisions", "is_intact"):
        assert script[name], name
    assert "<strong>1 March 2027</strong>" in script["guide"].html
    assert (tmp_path / "report.docx").read_bytes().startswith(b"PK")
    assert script["meeting"].body == board.body
    assert script["decision"].agenda_item == item
    (period,) = build_panels(script["series"])[0].periods
    assert script["figures"] == {period.label: "500"}
