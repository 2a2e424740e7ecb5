"""Links within the site are stored and counted as references."""

import pytest
from django.core.files.base import ContentFile
from django.urls import reverse
from wagtail.contrib.redirects.models import Redirect
from wagtail.models import ReferenceIndex

from cms.blocks import GovernedStreamBlock
from cms.links.actions import index_links
from cms.models import StandardPage
from cms.word.actions import save_draft
from localoffer.models import YoungPeopleTopicPage
from signpost.blocks import ContentStreamBlock
from signpost.blocks.text import LinkedTextBlock


def link(url):
    return f'<p><a href="{url}">Go</a></p>'


def save_in_editor(block, html):
    return block.value_from_datadict({"text": block.field.widget.format_value(html)}, {}, "text")


def list_text_blocks(stream):
    blocks = stream.child_blocks
    parents = [blocks["callout"], blocks["quote"], blocks["steps"].child_block, blocks["accordion"].child_block]
    return [blocks["paragraph"], blocks["table"].child_blocks["rich"], *(each.child_blocks["text"] for each in parents)]


@pytest.mark.parametrize("url", ["/travel/", "/travel", "{site}/travel/", "/buses/", "/travel/#apply"])
def test_pasted_url_follows_its_page(target, settings, url):
    Redirect.add_redirect("/buses/", target)
    block = LinkedTextBlock()
    pasted = save_in_editor(block, link(url.format(site=settings.SITE_URL)))
    saved_again = save_in_editor(block, pasted.source)

    target.slug = "moved"
    target.save()

    expected = "/moved/#apply" if "#" in url else "/moved/"
    assert f'href="{expected}"' in str(saved_again)


def test_other_urls_stay_as_typed(target, document):
    for url in ("https://example.org/travel/", "/travel/?a=1", "#top", "/%00", f"/documents/{document.pk}/guess.txt"):
        assert f'href="{url}"' in save_in_editor(LinkedTextBlock(), link(url)).source


def test_all_ordinary_text_keeps_a_document_link(document):
    for block in list_text_blocks(ContentStreamBlock()):
        pasted = save_in_editor(block, link(document.url))
        assert 'linktype="document"' in save_in_editor(block, pasted.source).source


def test_governed_text_is_counted_but_not_rewritten(target, document):
    for block in list_text_blocks(GovernedStreamBlock()):
        saved = save_in_editor(block, link(target.url) + link(document.url))
        assert "linktype" not in saved.source
        assert "document-link" not in block.features
        assert [pk for _, pk, *_ in block.extract_references(saved)] == [str(target.pk)]


def test_word_import_stores_references(home, target):
    page = StandardPage(title="From Word")
    save_draft(page, [{"type": "paragraph", "id": "a", "value": link(target.full_url)}], parent=home)

    assert 'linktype="page"' in page.body[0].value.source


def test_upgrade_counts_earlier_links(client, administrator, add_page, target):
    table = {"columns": [{"type": "rich", "heading": "A"}], "rows": [{"values": [link("/travel/#apply")]}]}
    add_page("in-table", [{"type": "table", "value": table}])
    add_page("in-accordion", [{"type": "accordion", "value": [{"title": "A", "text": link("/travel/?a=1")}]}])
    ReferenceIndex.objects.all().delete()

    index_links()

    client.force_login(administrator)
    for screen in ("unpublish", "delete"):
        assert "referenced 2 times" in client.get(reverse(f"wagtailadmin_pages:{screen}", args=[target.pk])).text
    usage = client.get(reverse("wagtailadmin_pages:usage", args=[target.pk])).text
    assert "in-table" in usage
    assert "in-accordion" in usage


def test_upgrade_publishes_no_draft_or_document(client, add_page, target, document):
    page = add_page("old", link(target.url) + link(document.url))
    page.body = link(target.url) + "<p>Draft</p>"
    page.save_revision()

    index_links()

    page.refresh_from_db()
    assert page.body[0].value.source == link(target.url) + link(document.url)
    assert client.get(document.url).status_code == 404


def test_page_for_young_people_unlinks_an_unpublished_page(client, home, target):
    sections = [{"type": "section", "value": {"heading": "Buses", "picture": "", "text": link(target.url)}}]
    page = home.add_child(
        instance=YoungPeopleTopicPage(title="Out", summary="Out.", search_words="bus", sections=sections)
    )
    assert link(target.url) in client.get(page.url).text

    target.unpublish()

    assert "<p>Go</p>" in client.get(page.url).text


@pytest.mark.everyday
def test_replaced_document_keeps_its_urls_and_access_rules(client, administrator, add_page, document):
    page = add_page("forms", [{"type": "attachment", "value": document.pk}])
    urls = [document.url]
    client.force_login(administrator)
    for name in ("second.txt", "third.txt"):
        file = ContentFile(name.encode(), name=name)
        client.post(reverse("wagtaildocs:edit", args=[document.pk]), {"title": "Form", "file": file})
        document.refresh_from_db()
        urls.append(document.url)
    client.logout()

    assert [client.get(url).getvalue() for url in urls] == [b"third.txt"] * 3
    assert client.get(f"/documents/{document.pk}/guess.txt").status_code == 404
    page.unpublish()
    assert client.get(urls[0]).status_code == 404


def test_removing_several_pages_names_those_linked_from_elsewhere(client, administrator, add_page, target):
    inner = target.add_child(instance=StandardPage(title="Taxis"))
    linked = target.add_child(instance=StandardPage(title="Buses", body=link(inner.url)))
    add_page("source", link(linked.url))
    client.force_login(administrator)

    for url in (
        reverse("wagtailadmin_pages:delete", args=[target.pk]),
        reverse("wagtailadmin_pages:unpublish", args=[target.pk]),
        f"/admin/bulk/wagtailcore/page/delete/?id={target.pk}",
        f"/admin/bulk/wagtailcore/page/unpublish/?id={inner.pk}&id={linked.pk}",
    ):
        screen = client.get(url).text
        assert reverse("wagtailadmin_pages:usage", args=[linked.pk]) in screen
        assert reverse("wagtailadmin_pages:usage", args=[inner.pk]) not in screen
