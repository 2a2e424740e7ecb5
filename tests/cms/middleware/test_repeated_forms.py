"""Separate server processes that get forms at the same moment save each once, and lose none."""

from django.urls import reverse

from localoffer.models import Service
from tests.accounts import signed_in
from tests.localoffer.support.editors import form_of
from tests.stress.processes import run_concurrently


def test_concurrent_requests_add_one_listing(committed):
    editor = signed_in("Editor")
    url = reverse("service:add")
    form = form_of(editor, url) | {"name": "Saturday drumming", "kind": "activity", "action-preview": "1"}

    results = run_concurrently(*[lambda: editor.post(url, form)] * 3)

    assert [result.returned for result in results] == ["HttpResponseRedirect"] * 3
    assert Service.objects.count() == 1


def test_only_one_of_two_simultaneous_edits_is_saved(committed):
    editor = signed_in("Editor")
    add = reverse("service:add")
    editor.post(add, form_of(editor, add) | {"name": "Saturday drumming", "kind": "activity", "action-preview": "1"})
    url = reverse("service:edit", args=[Service.objects.get().pk])
    renamed = form_of(editor, url) | {"name": "Sunday drumming"}
    described = form_of(editor, url) | {"description": "Bring your own sticks."}

    results = run_concurrently(lambda: editor.post(url, renamed), lambda: editor.post(url, described))

    assert sorted(result.returned for result in results) == ["HttpResponseRedirect", "TemplateResponse"]
    saved = Service.objects.values_list("name", "description").get()
    assert saved in {("Sunday drumming", ""), ("Saturday drumming", "Bring your own sticks.")}
