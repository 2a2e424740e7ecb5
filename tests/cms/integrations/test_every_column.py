"""A name is found in every column and file, and erasure leaves only what the rules keep."""

import zipfile
from datetime import date
from io import BytesIO
from itertools import product
from string import ascii_lowercase

import pytest
from allauth.account.models import EmailAddress
from allauth.socialaccount.models import SocialAccount
from django.apps import apps
from django.core.files.base import ContentFile
from django.db import connection, models
from django.utils import timezone
from django_tasks_db.models import DBTaskResult
from taggit.models import Tag
from wagtail.admin.models import FormState
from wagtail.blocks import CharBlock, RichTextBlock
from wagtail.contrib.forms.models import FormSubmission
from wagtail.documents.models import Document
from wagtail.embeds.models import Embed
from wagtail.fields import StreamField
from wagtail.models import APIToken, Comment, CommentReply, UploadedFile

from cms.integrations.personal_data import checks
from cms.integrations.personal_data.places import Places
from cms.integrations.personal_data.registry import OLD_PAGE_COPY, list_rules, list_text_fields
from cms.integrations.personal_data.rules import FILES, Action
from cms.launch.site_import import stored_copies
from cms.models import FormerFilename, JobRun, NewsPage, OldPage, SiteImport, User
from governance.documents.pages import GovernedPage
from governance.models import Appointment, Post
from governance.privacy.erasure.cells import Cell
from governance.privacy.erasure.governed import Owners
from governance.privacy.subject_access import search_by_name
from localoffer.models import BankHoliday, Claim, ListingMerge, SafeguardingAlert, Service, Source, Term, TermMapping
from search.documents import SearchDocument
from search.indexing.actions import rebuild
from search.models import CrisisInstruction
from tests.cms.integrations import support
from tests.governance.support.database_dump import dump_rows

SURNAME = "Quernby"
ERASED = (Action.REPLACE, Action.DELETE)
REPORTED = (*ERASED, Action.KEEP, Action.RESTRICT)


@pytest.fixture
def site(demonstration, settings, tmp_path):
    """The demo, with a row in each table that it leaves empty."""
    settings.DATA_DIR = tmp_path
    settings.MEDIA_ROOT = tmp_path / "media"
    user = User.objects.first()
    news = NewsPage.objects.first()
    comment = Comment.objects.create(page=news, user=user, text="Check this.", contentpath="title")
    CommentReply.objects.create(comment=comment, user=user, text="Done.")
    kept, duplicate = Service.objects.all()[:2]
    ListingMerge.objects.create(kept=kept, duplicate=duplicate, journal=[])
    TermMapping.objects.create(source=Source.objects.first(), theirs="Swim", term=Term.objects.first())
    Claim.objects.filter(pk=Claim.objects.first().pk).update(decided_on=date(2027, 1, 4))
    BankHoliday.objects.create(on=date(2031, 1, 1), name="New Year")
    SafeguardingAlert.objects.create(source="Form", text="Help")
    CrisisInstruction.objects.create(theme="housing", text="Call us.")
    FormerFilename.objects.create(document=Document.objects.first(), filename="old.pdf")
    JobRun.objects.get_or_create(name="remind", defaults={"due_at": timezone.now()})
    FormSubmission.objects.create(page=news, form_data={})
    Embed.objects.create(url="https://example.org/", hash="1", type="video")
    APIToken.objects.create(user=user, name="Laptop", key_hash="1", prefix="1")
    Tag.objects.create(name="Swimming")
    UploadedFile.objects.create(file=ContentFile(b"Notes", "notes.txt"))
    FormState.objects.update_or_create_by_instance(
        news, user=user, defaults={"data": "", "last_updated_at": timezone.now()}
    )
    DBTaskResult.objects.create(
        task_path="cms.tasks.example", args_kwargs={"args": [], "kwargs": {}}, run_after=timezone.now()
    )
    EmailAddress.objects.get_or_create(user=user, email=user.email)
    SocialAccount.objects.create(user=user, provider="example", uid="1")


def plant_names(wanted):
    """Write a different name in each column whose rule is one of `wanted`. Return the columns by first name."""
    first_names = ("Q" + "".join(letters) for letters in product(ascii_lowercase, repeat=3))
    places = Places()
    planted = {}
    empty = set()
    for model in apps.get_models():
        fields = [field for field in list_text_fields(model) if list_rules(model, field.name)[-1].action in wanted]
        for field in fields:
            if (field.max_length or 99) < len(f"Qaaa {SURNAME}"):
                continue
            if issubclass(model, GovernedPage):  # Two officers erase these.
                continue
            if not (row := choose_row(model, field, places)):
                empty.add(model._meta.label)
                continue
            first_name = next(first_names)
            value = build_value(field, getattr(row, field.attname), first_name)
            model._base_manager.filter(pk=row.pk).update(**{field.attname: value})
            planted[first_name] = (f"{model._meta.label}.{field.name}", list_rules(model, field.name)[-1].action)
    assert not empty, "Add a row of each to the `site` fixture."
    return planted


def choose_row(model, field, places):
    conditions = [rule.when for rule in list_rules(model, field.name) if rule.when]
    for row in model._base_manager.order_by("-pk"):
        cell = Cell(row, field, "")
        is_governed = Owners().get_subject(cell) or places.locate_cell(cell) in places.governed
        if not is_governed and not any(when(row) for when in conditions):
            return row
    return None


def build_value(field, value, first_name):
    name = f"{first_name} {SURNAME}"
    slug = name.replace(" ", "-").lower()
    if field.name == OLD_PAGE_COPY:
        return OldPage(html=f"<p>{name}</p>").compressed_html
    if isinstance(field, StreamField):
        blocks = value.get_prep_value()
        if not add_to_first_text(blocks, name):
            kinds = field.stream_block.child_blocks.items()
            kind = next(kind for kind, block in kinds if isinstance(block, RichTextBlock | CharBlock))
            blocks.append({"type": kind, "value": name})
        return field.to_python(blocks)
    if isinstance(field, models.JSONField):
        if add_to_first_text(value, name):
            return value
        return {**value, "note": name} if isinstance(value, dict) else [*(value or ()), name]
    if isinstance(field, models.EmailField):
        return f"{slug}@example.org"
    if isinstance(field, models.URLField):
        return f"https://example.org/{slug}"
    return slug if isinstance(field, models.SlugField | models.FileField) else name


def add_to_first_text(value, name):
    """Add the name to the first sentence in a JSON value, and return whether there was one."""
    items = value.items() if isinstance(value, dict) else enumerate(value) if isinstance(value, list) else ()
    for key, item in items:
        if isinstance(item, str) and " " in item and not item.startswith("["):
            value[key] = f"{item} {name}"
            return True
        if add_to_first_text(item, name):
            return True
    return False


def list_files_with_the_name(folder):
    found = []
    for path in filter(lambda path: path.is_file(), folder.rglob("*")):
        contents = [path.name.encode(), path.read_bytes()]
        if zipfile.is_zipfile(path):
            with zipfile.ZipFile(path) as archive:
                contents += map(archive.read, archive.namelist())
        if any(SURNAME.lower().encode() in content.lower() for content in contents):
            found.append(path.name)
    return found


def build_plain_document(service, *args):
    return SearchDocument(str(service.pk), "service", "/", service.name)


def erase_everywhere(name):
    officer = Appointment.objects.filter(post=Post.DATA_PROTECTION_OFFICER).latest("pk").person
    support.erase_everywhere(name, officer)


def test_a_name_is_found_in_every_column(site):
    planted = plant_names(REPORTED)

    matches = search_by_name(SURNAME)

    shown = " ".join(match.says for match in matches).lower()
    missed = {column for name, (column, action) in planted.items() if name.lower() not in shown}
    assert missed == {column for column, action in planted.values() if action is Action.RESTRICT}
    assert "safeguarding alert" in [match.kind for match in matches]


def test_an_erased_name_is_in_no_table_or_file(site, tmp_path, monkeypatch):
    Service.objects.filter(pk=Service.objects.published().first().pk).update(name=f"Music with {SURNAME}")
    rebuild()
    plant_names(ERASED)
    # A name in a list of dates or codes cannot be indexed, so the index is built from the listings' names alone.
    monkeypatch.setattr("localoffer.search.documents.build_service_document", build_plain_document)
    archive = BytesIO()
    with zipfile.ZipFile(archive, "w", zipfile.ZIP_DEFLATED) as pages:
        pages.writestr("index.html", f"<p>Well done, Robin {SURNAME}.</p>")
    stored_copies.save_upload(SiteImport.objects.get(), ContentFile(archive.getvalue()))
    assert {"search.sqlite3", "search.sqlite3-wal"} & {*list_files_with_the_name(tmp_path)}

    erase_everywhere(SURNAME)

    assert {row.partition(":")[0] for row in dump_rows() if SURNAME.lower() in row.lower()} == set()
    assert not [page for page in OldPage.objects.all() if SURNAME in page.html]
    assert list_files_with_the_name(tmp_path) == []
    assert search_by_name(SURNAME) == []
    assert not SiteImport.objects.get().has_copy


def test_a_new_file_field_fails_the_system_check(monkeypatch):
    assert checks.check_file_fields() == []
    monkeypatch.delitem(FILES, "wagtaildocs.Document.file")

    assert [error.id for error in checks.check_file_fields()] == ["cms.E001"]


def test_a_new_folder_fails_the_deployment_check(settings, tmp_path):
    settings.DATA_DIR = tmp_path
    for name in ("media", "exports"):
        (tmp_path / name).mkdir()

    assert [error.msg for error in checks.check_folders()] == ["Subject access and erasure do not cover exports."]


def test_a_new_model_is_covered_with_no_other_change(site):
    meta = type("Meta", (), {"app_label": "cms"})
    model = type("Pledge", (models.Model,), {"__module__": __name__, "Meta": meta, "text": models.TextField()})
    try:
        with connection.schema_editor() as editor:
            editor.create_model(model)
        model.objects.create(text=f"Robin {SURNAME} will help.")

        assert [match.kind for match in search_by_name(SURNAME)] == ["pledge"]
        erase_everywhere(f"Robin {SURNAME}")
        assert model.objects.get().text == "[erased] will help."
    finally:
        del apps.all_models["cms"]["pledge"]
        apps.clear_cache()
