from datetime import date

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse
from wagtail.admin.widgets import AdminDateInput

from localoffer.models import SchoolTerm
from localoffer.providers.form_fields import DayField
from localoffer.when.reader import read_when
from localoffer.when.types import Doubt
from tests.accounts import signed_in
from tests.errors import raises_code

pytestmark = pytest.mark.everyday


@pytest.fixture(autouse=True)
def today(settings):
    settings.TODAY = date(2026, 11, 2)


@pytest.mark.parametrize("text", ["Saturday 30 January", "30 Jan 2027", "Sat 30th Jan.", "30.1.27", "2027-01-30"])
def test_date_is_read_as_an_import_reads_it(text):
    assert DayField().clean(text) == date(2027, 1, 30)


@pytest.mark.parametrize(
    ("text", "code"),
    [
        ("Friday 30 January", "wrong_weekday"),
        ("Friday 30 January 2027", "wrong_weekday"),
        ("30 February 2027", "invalid"),
        ("9 and 16 January 2027", "invalid"),
    ],
)
def test_unclear_date_is_an_error(text, code):
    with pytest.raises(ValidationError) as raised:
        DayField().clean(text)

    assert raised.value.code == code


@pytest.mark.parametrize(
    ("text", "day"), [("8 Jan", date(2027, 1, 8)), ("2 Nov", date(2026, 11, 2)), ("1st November", date(2027, 11, 1))]
)
def test_date_with_no_year_is_the_next_one_and_is_shown_back_with_its_year(text, day):
    assert DayField().clean(text) == day
    assert DayField().prepare_value(text) == day


def test_import_and_date_that_may_be_past_still_ask_for_the_year():
    assert Doubt.NO_YEAR in read_when("8 Jan 10am-12pm").doubts
    with raises_code(ValidationError, "no_year"):
        DayField(may_be_past=True).clean("30 October")


@pytest.mark.django_db
def test_admin_forms_use_the_field():
    editor = signed_in("Editor")
    term = {"name": "Test", "starts_on": "Monday 4 January", "ends_on": "12 Feb 2027"}

    editor.post(reverse("schoolterm:edit", args=[SchoolTerm.objects.first().pk]), term)

    assert SchoolTerm.objects.get(name="Test").starts_on == date(2027, 1, 4)
    field = editor.get(reverse("service:add")).context["form"].fields["waiting_as_of"]
    assert (type(field), type(field.widget), field.may_be_past) == (DayField, AdminDateInput, True)
