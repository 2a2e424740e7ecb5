from datetime import date

import pytest

from governance.documents.renaming import suggest_details
from governance.models import Document, Edition


@pytest.mark.parametrize(
    ("title", "period", "expected"),
    [
        ("SEF 2026/27", "2026/27", ("SEF 2027/28", "2027/28")),
        ("SEF 2027", "2027", ("SEF 2028", "2028")),
        ("Strategy 2024-27", "2024 to 2027", ("Strategy 2027-30", "2027 to 2030")),
        ("Strategy", "2019 to 2022", ("Strategy 2027 to 2030", "2027 to 2030")),
        ("JSNA 2024: the 2021 census", "2024", ("JSNA 2027: the 2021 census", "2027")),
        ("Interim strategy", "Interim", ("SEND strategy", "")),
    ],
)
def test_the_title_and_period_follow_on(title, period, expected):
    last = Edition(document=Document(title="SEND strategy"), title=title, period=period)
    suggested = suggest_details(last, date(2027, 6, 1))
    assert (suggested["title"], suggested["period"]) == expected
