"""Redacted text is found in an attached report, however the page layout breaks it up."""

import pytest

from governance.core.files.actions import store_file
from governance.core.redaction.report_files import find_reports_containing
from governance.models.hiding.matching import matchers_for
from governance.reports import formats
from signpost.exports.letterhead import get_letterhead
from signpost.exports.outline import Outline, Table
from tests.factories.governance import BY

pytestmark = pytest.mark.django_db

UPDATES = {
    "short": "Zoë Tattersall (Year 9) takes the bus to York. AVA, Tom and Yvonne’s staff find it difficult.",
    "longer than a page": " ".join(f"In week {week}, Zoë took the bus to school on her own." for week in range(150)),
}


@pytest.mark.parametrize("update", UPDATES.values(), ids=UPDATES)
def test_an_update_is_found_in_a_table(update):
    table = Table("Progress", ("Action", "Latest update"), (("Travel training", update),))
    outline, extension = Outline("Highlight report", "Autumn", (table,)), formats.paper_extension()
    data = formats.render(outline, get_letterhead(None), extension)
    file = store_file(name=f"{outline.file_name}.{extension}", data=data, by=BY)

    assert find_reports_containing(list(matchers_for(update, notice=""))) == [file]
    assert find_reports_containing(list(matchers_for(update.replace("Zoë", "Sam", 1), notice=""))) == []
