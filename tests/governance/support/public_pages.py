"""All that anyone may read of the record, address by address."""

from django.urls import reverse

from governance.models import Decision, Document, Meeting
from governance.models.redaction.reader import as_the_public
from tests import answers


def addresses():
    """Every public address of the record."""
    found = ["/", "/strategies/", "/decisions/", "/decisions.json", "/decisions.csv", "/bodies/", "/forward-plan/"]
    found += ["/meetings/", "/sitemap.xml", "/local-offer/search/?q=Sam+Jones", "/local-offer/search.json?q=Sam+Jones"]
    with as_the_public():
        for document in Document.objects.all():
            found += [document.get_absolute_url(), *(each.get_absolute_url() for each in document.editions.all())]
    for pk in Decision.objects.values_list("pk", flat=True):
        found += [f"/decisions/{pk}{end}" for end in ("/", ".json", "/text/", "/changes/")]
    for meeting in Meeting.objects.select_related("body"):
        found += [f"/bodies/{meeting.body.slug}/", f"/meetings/{meeting.pk}/"]
        for kind in ("agenda", "pack", "minutes", "notice", "actions"):
            found += [f"/meetings/{meeting.pk}/{kind}{form}" for form in ("/", ".docx", ".pdf")]
        for paper in meeting.papers.all():
            found += [f"/meetings/{meeting.pk}/papers/{paper.number}/"]
            if paper.file:
                found += [reverse("governance:paper-file", args=[meeting.pk, paper.number, paper.file.name])]
    return found


def read(client):
    """By address, all that it says."""
    return dict(_read_on(client))


def is_said(client, words):
    """Whether anyone may read the words somewhere. To find them nowhere, `read` goes to the end."""
    return any(words in text for _, text in _read_on(client))


def _read_on(client):
    for address in addresses():
        answer = client.get(address)
        if answer.status_code == 200:
            yield address, answers.response_text(answer)


def where(said, words):
    return [address for address, text in said.items() if words in text]


def text_at(client, address):
    """The page that stands at an address."""
    response = client.get(address)
    assert response.status_code == 200, address
    return response.content.decode()
