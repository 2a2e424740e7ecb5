import pytest

from cms.repairs.time_labels import reword_hours
from localoffer.models import Patch, PatchRow, Service
from localoffer.providers.editable_fields import get_row_heading


@pytest.mark.django_db
@pytest.mark.parametrize(
    ("opens", "closes", "hours"),
    [
        ("16:00", "17:30", "4pm to 5:30pm"),
        ("16:00", "17:30", "16:00 to 17:30"),
        ("22:00", "02:00", "10pm to 2am"),
    ],
)
def test_a_heading_omits_the_time_however_its_label_was_stored(opens: str, closes: str, hours: str) -> None:
    request = Patch.objects.create(service=Service.objects.create(name="Swimming"))
    value = {"byday": ["MO"], "opens": opens, "closes": closes, "season": "all_year"}
    request.rows.create(key="schedule-1", label=f"Time: Monday, {hours}, at Quill Pool", proposed=value)

    reword_hours()
    reword_hours()

    assert get_row_heading(PatchRow.objects.get()) == "Time, at Quill Pool"
