"""Crawl the public governance pages."""

from django.urls import reverse

from governance.models import Decision, Document, Meeting
from governance.models.hiding.reader import as_the_public
from tests import answers


def history_url(edition):
    """Return the URL of the page of versions and approval for the edition's document."""
    return reverse("governance:document-history", args=[edition.document.slug])


def public_urls():
    """Return every public governance URL."""
    urls = ["/", "/strategies/", "/decisions/", "/decisions.json", "/decisions.csv", "/bodies/", "/forward-plan/"]
    urls += ["/meetings/", "/sitemap.xml", "/local-offer/search/?q=Sam+Jones", "/local-offer/search.json?q=Sam+Jones"]
    with as_the_public():
        for document in Document.objects.all():
            urls += [document.get_absolute_url(), *(edition.get_absolute_url() for edition in document.editions.all())]
            urls += [f"{edition.get_absolute_url()}download.docx" for edition in document.editions.all()]
            urls += [reverse("governance:document-history", args=[document.slug])]
            urls += [f"{edition.get_absolute_url()}approval/" for edition in document.editions.all()]
            urls += [f"{edition.get_absolute_url()}compare/" for edition in document.editions.all()]
            urls += [f"{edition.get_absolute_url()}approved/" for edition in document.editions.all()]
    for pk in Decision.records.values_list("pk", flat=True):
        urls += [f"/decisions/{pk}{end}" for end in ("/", "/?version=earlier", ".json", "/text/", "/changes/")]
    for meeting in Meeting.objects.select_related("body"):
        urls += [f"/bodies/{meeting.body.slug}/", f"/meetings/{meeting.pk}/"]
        for kind in ("agenda", "pack", "minutes", "notice", "actions"):
            urls += [f"/meetings/{meeting.pk}/{kind}{form}" for form in ("/", ".docx", ".pdf")]
        for paper in meeting.papers.all():
            urls += [f"/meetings/{meeting.pk}/papers/{paper.number}/"]
            if paper.file:
                urls += [reverse("governance:paper-file", args=[meeting.pk, paper.number, paper.file.name])]
    return urls


def crawl(client):
    """Map each public URL to its content."""
    return dict(_fetch_pages(client))


def is_published(client, words):
    """Return whether any public page contains `words`, stopping at the first. Use `crawl()` to assert absence."""
    return any(words in text for _, text in _fetch_pages(client))


def _fetch_pages(client):
    for url in public_urls():
        response = client.get(url)
        if response.status_code == 200:
            yield url, answers.response_text(response)


def urls_containing(pages, words):
    return [url for url, text in pages.items() if words in text]


def text_at(client, url):
    """Return the content of a page that must exist."""
    response = client.get(url)
    assert response.status_code == 200, url
    return response.content.decode()
