"""Each declared listing field reaches every place that its declaration names."""

import csv
import io
from datetime import date

import pytest
from django.urls import reverse
from django.utils import timezone
from jsonschema import Draft202012Validator

from localoffer.imports.actions.run import import_services
from localoffer.imports.formats import csv_table
from localoffer.listing_fields import API_FIELDS, FIELDS
from localoffer.listings.actions.restore import UNVERSIONED_FIELDS, restore
from localoffer.listings.link_checker import collect_urls
from localoffer.listings.provenance import get_manually_edited_fields
from localoffer.models import Kind, Location, Organization, Provider, ProviderAccess, Service, Status
from localoffer.providers import editable_fields
from localoffer.providers.actions import changes
from tests.localoffer.providers.support import review_changes, sign_in_as, submit_form_page
from tests.localoffer.support import oruk_feed
from tests.localoffer.support.council import TODAY, page, text
from tests.localoffer.support.editors import form_of

pytestmark = pytest.mark.usefixtures("directory")


def example(field):
    """Return a value that is not the field's default. The listing stays public, and is asked every question."""
    codes = [code for code in field.choices if code != field.model_field.get_default()]
    by_type = {
        "url": f"https://example.org/{field.name}",
        "email": f"{field.name}@example.org",
        "boolean": False,
        "integer": 7,
        "age": 7.0,
        "date": date(2026, 11, 3),
        "choice": codes and codes[0],
        "choices": codes[:2],
        "lines": [f"Some {field.name}"],
    }
    by_name = {"kind": Kind.SETTING.value, "status": Status.TEMPORARILY_CLOSED.value, "fees": "Some bursaries"}
    return by_name.get(field.name, by_type.get(field.type, f"Some {field.name}"[: field.model_field.max_length]))


def examples(fields):
    return {field.name: example(field) for field in fields}


def stored(fields):
    return Service.objects.values(*(field.name for field in fields)).get()


@pytest.fixture
def blank():
    return Service.objects.create(name="Blank", kind=Kind.SETTING, organization=Organization.objects.create(name="Us"))


@pytest.fixture
def filled():
    return Service.objects.create(**examples(FIELDS))


def test_every_plain_model_field_is_declared():
    editable = {field.name for field in Service._meta.concrete_fields if field.editable and not field.is_relation}

    assert editable - {"photo_alt"} == {field.name for field in FIELDS}


def test_admin_form_saves_each_field_and_the_version_can_be_restored(editor, blank):
    fields = [field for field in FIELDS if field.section]
    versioned = [field for field in fields if field.name not in UNVERSIONED_FIELDS]
    before, url = stored(versioned), reverse("service:edit", args=[blank.pk])
    blank.history.update(history_date=(then := timezone.now().replace(year=2020, day=1)))

    assert editor.post(url, form_of(editor, url) | examples(fields)).status_code == 302
    assert stored(fields) == examples(fields)
    assert get_manually_edited_fields(Service, "id", [blank.pk])[blank.pk] >= examples(fields).keys() - {"kind"}

    restore(service=blank, at=then, by=blank.history.first().history_user)
    assert stored(versioned) == before


def test_page_shows_each_field_under_its_heading_only_when_it_has_a_value(client, blank, filled):
    full, empty = (page(client, service.get_absolute_url()) for service in (filled, blank))

    for field in (field for field in FIELDS if field.heading):
        fold = full.find("span", string=field.heading).find_parent("details")
        assert f"{field.subheading} {field.format(example(field))}".strip() in text(fold)
        assert not empty.find("span", string=field.heading)


def test_api_matches_its_schema_and_can_be_imported_again(client, filled):
    service = oruk_feed.get(client, f"/services/{filled.pk}")
    Draft202012Validator(oruk_feed.get(client, "/send.schema.json")).validate(service)
    filled.delete()

    assert import_services([service], source="test").refused == 0
    assert stored(API_FIELDS) == examples(API_FIELDS)


def test_spreadsheet_imports_each_column():
    fields = [field for field in FIELDS if field.columns]
    table = io.StringIO()
    csv.writer(table).writerows(
        [
            ["Name", *(field.columns[0] for field in fields)],
            ["Club", *(field.format(example(field)) for field in fields)],
        ]
    )
    rows = csv_table.rows(io.BytesIO(table.getvalue().encode()), source="test", columns={})

    assert import_services(rows, source="test").refused == 0
    assert stored(fields) == examples(fields)


def test_export_has_each_exported_field(editor, filled):
    response = editor.get(reverse("service:index"), {"export": "csv"})
    _, row = csv.reader(io.StringIO(response.getvalue().decode("utf-8-sig")))

    for field in (field for field in FIELDS if field.exported):
        assert {str(example(field)), field.format(example(field))} & set(row), field.name


def test_provider_answers_each_question_and_a_moderator_accepts(client, editor, blank, django_user_model):
    fields = [field for field in FIELDS if field.question]
    provider = Provider.objects.create(email="pat@example.org", joined_on=TODAY, terms_accepted_on=TODAY)
    ProviderAccess.objects.create(provider=provider, organization=blank.organization, role="Manager", given_on=TODAY)
    sign_in_as(client, provider)

    for code, _ in editable_fields.PAGES:
        if answers := examples(field for field in fields if field.question.page == code):
            assert submit_form_page(client, blank, code, **answers).status_code == 302
    patch = changes.submit_draft(patch=changes.get_draft(service=blank, provider=provider), role="Manager")
    review_changes(patch, django_user_model.objects.get())

    assert stored(fields) == examples(fields)


def test_text_is_masked_and_then_erased_with_a_confidential_address(client, blank):
    fields = [field for field in FIELDS if field.type in ("text", "long_text")]
    home = Location.objects.create(address_1="1 Quiet Road", mask_exact_address=True, organization=blank.organization)
    Service.objects.update(**{field.name: "At 1 Quiet Road" for field in fields})

    assert "Quiet" not in str(page(client, blank.get_absolute_url()))
    assert "Quiet" not in str(oruk_feed.get(client, f"/services/{blank.pk}"))
    home.delete()
    assert "Quiet" not in str(stored(fields))


def test_links_are_checked(filled):
    assert collect_urls() >= {example(field) for field in FIELDS if field.type == "url"}
