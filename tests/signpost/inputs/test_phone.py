"""Phone numbers that staff enter must be possible UK numbers."""

import pytest
from django.core.exceptions import ValidationError
from django.forms import CharField, modelform_factory

from cms.models import SiteSettings
from cms.models.settings_form import SiteSettingsForm
from localoffer.models import SharedContact
from localoffer.shared_contacts.admin import CrisisNumberForm, SharedContactForm
from search.crisis.admin import CrisisContactForm
from search.crisis.site_contacts import contact_rows
from search.models import CrisisContact
from signpost.inputs.phone import validate_phone


@pytest.mark.everyday
def test_possible_numbers_are_accepted():
    shipped = [row["phone"] for row in contact_rows() if row.get("phone")]
    typed = ["111 option 2", "016977 2345", "(01204) 61234", "+44 (0)113 496 0000", "0113 496 0000 (ext. 12)"]
    field = CharField(validators=[validate_phone])

    assert shipped
    for phone in shipped + typed:
        assert field.clean(phone) == phone


@pytest.mark.everyday
@pytest.mark.parametrize(
    "phone", ["tbc", "0113 222 440", "0113 222 440 x4", "01904 55155", "0113 496 00001", "496 0000"]
)
def test_impossible_numbers_are_refused(phone):
    with pytest.raises(ValidationError) as caught:
        validate_phone(phone)
    assert caught.value.code == "invalid"


@pytest.mark.django_db
@pytest.mark.parametrize(
    ("model", "base", "name"),
    [
        (SiteSettings, SiteSettingsForm, "contact_phone"),
        (SharedContact, SharedContactForm, "phone"),
        (CrisisContact, CrisisContactForm, "phone"),
        (CrisisContact, CrisisNumberForm, "phone"),
    ],
)
def test_forms_refuse_a_bad_number_unless_it_is_already_stored(model, base, name):
    fields = [field.name for field in model._meta.fields if field.editable]
    form_class = modelform_factory(model, base, fields=fields)
    data = {name: "tbc"}

    assert form_class(data).has_error(name, "invalid")
    assert not form_class(data, instance=model(**data)).has_error(name)
