"""The editor's Checks panel needs Wagtail's user bar in the preview. No other page has it."""

import pytest
from wagtail.models import Page, get_page_models

from localoffer.models import GuideIndexPage, GuidePage

USER_BAR = "<wagtail-userbar>"


@pytest.mark.everyday
def test_every_page_type_has_the_user_bar_in_the_editors_preview(client, administrator, home):
    client.force_login(administrator)
    request = client.get("/admin/").wsgi_request
    pages = [model(title="Draft", slug="draft", locale=home.locale) for model in get_page_models() if model is not Page]
    previewable = [page for page in pages if page.is_previewable()]
    assert previewable

    for page in previewable:
        page.depth = home.depth + 1
        page.path = f"{home.path}ZZZZ"
        page.set_url_path(home)
        preview = page.make_preview_request(request, extra_request_attrs={"is_editing": True})

        assert USER_BAR in preview.text, type(page)
        assert preview.text.count("<main") == 1, "The word count reads this element, or else the menus too"


def test_a_preview_with_a_form_is_not_cut_short(client, administrator, home):
    guide = GuideIndexPage.objects.get().add_child(instance=GuidePage(title="Bedtime", summary="Sleep.", body="Hush."))
    url = f"/admin/pages/{guide.pk}/view_draft/"
    client.force_login(administrator)

    preview = client.get(url)

    assert 'method="post"' in preview.text
    assert int(preview["Content-Length"]) == len(preview.content)


def test_a_public_page_has_no_user_bar_even_for_staff(client, administrator):
    client.force_login(administrator)

    assert USER_BAR not in client.get("/").text
