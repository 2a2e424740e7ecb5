"""The editor's answers about repeated text, from the screen to the drafts."""

from io import StringIO

import pytest
from django.core.management import call_command
from django.urls import reverse

from cms.launch.site_import import actions
from cms.models import OldPage, SiteImport

ALERT = "Bins are a day late."
HELPLINE = "Call us on 01632 960123."


def import_pages(folder, *names):
    folder.mkdir()
    for name in names:
        (folder / f"{name}.html").write_text(
            f'<html><head><link rel="canonical" href="https://old.example.org/{name}.html"></head><body><main>'
            f"<p>{ALERT}</p><h1>{name}</h1><p>We can help your family with {name}.</p><p>{HELPLINE}</p></main>"
        )
    output = StringIO()
    call_command("import_site", str(folder), parent="/", stdout=output)
    return output.getvalue()


@pytest.fixture
def output(home, tmp_path):
    return import_pages(tmp_path / "first", "buses", "taxis", "trains")


def find_repeats(text):
    return [repeat for repeat in (ALERT, HELPLINE) if repeat in text]


def read_draft(title):
    return find_repeats(str(OldPage.objects.filter(title=title).last().page.latest_revision.content))


def answer(client, answers):
    url = reverse("site_import:repeats", args=[SiteImport.objects.first().pk])
    form = client.get(url).context["form"]
    return client.post(url, {field.name: answers[field.label] for field in form.visible_fields()}, follow=True)


def test_command_takes_the_suggestions_and_says_what_it_left_out(output):
    assert read_draft("buses") == [HELPLINE]
    assert find_repeats(output) == [ALERT]


def test_answers_reach_previews_and_drafts(output, admin_client):
    tree = answer(admin_client, {ALERT: "keep", HELPLINE: "drop"})
    site_import = SiteImport.objects.get()
    preview = admin_client.get(reverse("site_import:preview", args=[site_import.pk, site_import.pages.first().pk]))
    actions.create_drafts(site_import=site_import, by=None)

    assert reverse("site_import:repeats", args=[site_import.pk]) in tree.text
    assert find_repeats(preview.text) == [ALERT]
    assert read_draft("buses") == [ALERT]


@pytest.mark.parametrize("names", [["buses"], ["buses", "taxis", "trains", "trams"]])
def test_answers_survive_another_import_and_can_be_changed_there(output, admin_client, tmp_path, names):
    answer(admin_client, {ALERT: "keep", HELPLINE: "drop"})

    import_pages(tmp_path / "second", *names)
    assert read_draft(names[-1]) == [ALERT]

    answer(admin_client, {ALERT: "keep", HELPLINE: "keep"})
    actions.create_drafts(site_import=SiteImport.objects.last(), by=None)
    assert read_draft("buses") == [ALERT, HELPLINE]


def test_a_forgotten_page_imported_alone_loses_the_same_text(output, tmp_path):
    second_output = import_pages(tmp_path / "second", "trams")

    assert read_draft("trams") == [HELPLINE]
    assert find_repeats(second_output) == [ALERT]


def test_unknown_answer_saves_nothing(output, admin_client):
    response = answer(admin_client, {ALERT: "keep", HELPLINE: "perhaps"})

    assert len(response.context["form"].errors) == 1
    assert SiteImport.objects.get().drop_answers == {}
