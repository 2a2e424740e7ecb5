"""`set_up` corrects the safety advice of earlier releases, or gives editors a task."""

import re
from datetime import timedelta

import pytest
from bs4 import BeautifulSoup
from django.contrib.auth.models import Group
from django.urls import reverse
from django.utils import timezone
from wagtail.admin.rich_text.converters.contentstate import ContentstateConverter
from wagtail.models import Locale, ModelLogEntry, PageLogEntry, Revision

from cms.launch.starter_pages.actions import add_drafts
from cms.models import StandardPage, User
from cms.repairs import safety_advice
from cms.repairs.safety_advice import correct_safety_advice
from cms.safety_advice.corrections import read_corrections
from cms.starter.files import read_files
from search.bootstrap import set_up_crisis_contacts
from search.models import CrisisContact

pytestmark = pytest.mark.django_db

SUGGESTION = re.compile("Suggested wording")
OLD_55 = "If you cannot speak, press 55 on a mobile."
OLD_BODY = f"""<ul>
<li><strong>You are not safe right now:</strong> call <a href="tel:999">999</a>.</li>
<li><strong>They are in danger now, or have hurt themselves badly:</strong> call <a href="tel:999">999</a>.</li>
<li>{OLD_55}</li>
<li>They do not tell anybody, unless your life or somebody else's is in danger.</li>
</ul>
<p>If you are deaf or cannot speak, call <a href="tel:18000">18000</a> with a textphone or the Relay UK app.</p>"""
REWORDED_BODY = OLD_BODY.replace("do not tell anybody", "tell nobody")


def get_page():
    return StandardPage.objects.get(slug="help-now")


def store_page(body=OLD_BODY, **fields):
    StandardPage.objects.filter(slug="help-now").update(**fields)
    page = get_page()
    page.body = body
    page.save()
    return page


def store_contact(text):
    set_up_crisis_contacts()
    CrisisContact.objects.filter(slug="999").update(text=text)


def save_draft(body, **options):
    page = get_page()
    page.title = "Draft title"
    page.body = body
    return page.save_revision(**options)


def assert_corrected(body):
    text = str(body)
    for phrase in (
        "even if you feel fine",
        "even if they seem well",
        "press 55 when asked",
        "most things private",
        "999 BSL",
    ):
        assert text.count(phrase) == 1
    assert "tell anybody" not in text


def count_history():
    return [model.objects.count() for model in (Revision, PageLogEntry, ModelLogEntry)]


def sign_in(client, role):
    user, _ = User.objects.get_or_create(email=f"{role.lower()}@example.org")
    user.groups.add(Group.objects.get(name=role))
    client.force_login(user)


def get_tasks(client, role="Editor", action="safety-advice-checked"):
    sign_in(client, role)
    response = client.get(reverse("wagtailadmin_home"))
    assert response.status_code == 200
    return BeautifulSoup(response.text, "html.parser").find_all("form", action=reverse(action))


def submit(client, task):
    client.post(task["action"], {"task": task.button["value"]})


def test_a_new_site_needs_no_correction():
    set_up_crisis_contacts()
    slugs = {correction.slug for correction in read_corrections()}
    add_drafts(file for file in read_files() if slugs & {file.key, file.name})
    before = count_history()

    correct_safety_advice()

    assert count_history() == before
    assert_corrected(get_page().body)


def test_unedited_advice_is_replaced_and_both_versions_are_in_the_history(client):
    store_page()

    correct_safety_advice()

    page = get_page()
    old, new = page.revisions.order_by("pk")
    assert_corrected(page.body)
    assert OLD_55 in old.content["body"]
    assert page.live_revision == new
    assert not page.has_unpublished_changes
    assert get_tasks(client) == []
    assert "corrected by an upgrade" in client.get(reverse("wagtailadmin_pages:history", args=[page.pk])).text


def test_sentences_are_recognised_after_the_editor_has_saved_them():
    converter = ContentstateConverter(["bold", "link", "ul"])
    store_page(converter.to_database_format(converter.from_database_format(OLD_BODY + "<p>Our night team</p>")))

    correct_safety_advice()

    assert_corrected(get_page().body)
    assert "Our night team" in str(get_page().body)


def test_drafts_are_corrected_but_not_published_or_unscheduled(client):
    next_week = timezone.now() + timedelta(days=7)
    store_page()
    save_draft(OLD_BODY + "<p>Scheduled edit</p>", approved_go_live_at=next_week)
    save_draft(OLD_BODY + "<p>Draft edit</p>")

    correct_safety_advice()

    page = get_page()
    scheduled = page.revisions.get(approved_go_live_at=next_week).as_object()
    draft = page.get_latest_revision_as_object()
    for version in (page, scheduled, draft):
        assert_corrected(version.body)
    assert "Scheduled edit" in str(scheduled.body)
    assert "Draft edit" in str(draft.body)
    assert "edit" not in str(page.body)
    assert (page.title, page.draft_title) == ("Who can help you now", "Draft title")
    assert get_tasks(client) == []


def test_an_unpublished_page_stays_unpublished():
    store_page(live=False)

    correct_safety_advice()

    assert_corrected(get_page().get_latest_revision_as_object().body)
    assert not get_page().live


def test_copies_and_aliases_are_corrected():
    store_page().copy(update_attrs={"slug": "copy"})
    get_page().create_alias(update_slug="alias")

    correct_safety_advice()

    for slug in ("copy", "alias"):
        assert_corrected(StandardPage.objects.get(slug=slug).body)


@pytest.mark.parametrize(
    ("live", "draft"), [(REWORDED_BODY, OLD_BODY), (OLD_BODY, REWORDED_BODY)], ids=["live", "draft"]
)
def test_a_reworded_sentence_is_a_task_until_it_is_marked_as_checked(client, live, draft):
    store_page(live)
    save_draft(draft)

    correct_safety_advice()

    (task,) = get_tasks(client)
    (point,) = task.find_all(string=SUGGESTION)
    assert "They keep most things private" in point.text
    assert task.select_one("[name=csrfmiddlewaretoken]")
    submit(client, task)
    correct_safety_advice()
    assert get_tasks(client) == []


def test_a_check_can_be_undone_for_a_day(client, time_machine):
    store_page(REWORDED_BODY)
    store_contact("Dial 55.")
    correct_safety_advice()
    tasks = get_tasks(client)
    for task in tasks:
        submit(client, task)

    for undo in get_tasks(client, action="safety-advice-reopen"):
        submit(client, undo)

    assert [task.text for task in get_tasks(client)] == [task.text for task in tasks]
    submit(client, tasks[0])
    time_machine.move_to(timezone.now() + timedelta(days=2))
    assert get_tasks(client, action="safety-advice-reopen") == []


def test_a_translation_is_a_task_until_it_is_deleted(client):
    polish, _ = Locale.objects.get_or_create(language_code="pl")
    translation = store_page().copy_for_translation(polish, copy_parents=True)
    translation.slug = "pomoc"
    translation.body = "<p>Nikomu nie powiedzą.</p>"
    translation.save_revision().publish()

    correct_safety_advice()

    (task,) = get_tasks(client)
    assert len(task.find_all(string=SUGGESTION)) == 5
    translation.delete()
    assert get_tasks(client) == []


def test_a_contact_keeps_its_other_text_and_its_confirmation(client):
    store_contact(f"Ring now. {OLD_55}")
    CrisisContact.objects.update(confirmed_on=timezone.localdate())

    correct_safety_advice()

    contact = CrisisContact.objects.get(slug="999")
    assert contact.text.startswith("Ring now. If you cannot speak, press 55 on a mobile when asked.")
    assert contact.confirmed_on
    assert get_tasks(client) == []


@pytest.mark.parametrize("text", ["Cannot talk? Dial 55.", OLD_55.rjust(300, "x")], ids=["reworded", "no room"])
def test_a_contact_that_cannot_be_corrected_is_a_task(client, text):
    store_contact(text)

    correct_safety_advice()

    assert CrisisContact.objects.get(slug="999").text == text
    (task,) = get_tasks(client)
    assert client.get(task.a["href"]).status_code == 200
    submit(client, task)
    assert get_tasks(client) == []


def test_only_people_who_can_correct_the_advice_see_or_clear_a_task(client):
    store_page(REWORDED_BODY)
    store_contact("Dial 55.")
    correct_safety_advice()
    tasks = get_tasks(client)

    assert get_tasks(client, "Auditor") == []
    for task in tasks:
        submit(client, task)

    assert len(get_tasks(client)) == 2


def test_a_second_run_changes_nothing():
    store_page(REWORDED_BODY)
    save_draft(OLD_BODY)
    store_contact(OLD_55)
    correct_safety_advice()
    before = count_history()

    correct_safety_advice()

    assert count_history() == before


@pytest.mark.parametrize(("is_checked", "count"), [(True, 1), (False, 2)])
def test_a_later_release_adds_its_points_to_those_still_unchecked(client, monkeypatch, is_checked, count):
    store_page(REWORDED_BODY.replace("a textphone", "a minicom"))
    with monkeypatch.context() as patch:
        patch.setattr(
            safety_advice, "read_corrections", lambda: [each for each in read_corrections() if each.release == 4]
        )
        correct_safety_advice()
    if is_checked:
        submit(client, *get_tasks(client))

    correct_safety_advice()

    (task,) = get_tasks(client)
    assert "Urgent" in task.text
    assert "999 BSL" in task.text
    assert len(task.find_all(string=SUGGESTION)) == count
