"""Look for restricted text in the admin, as an officer of another board."""

from urllib.parse import quote_plus

from django.test import Client
from django.utils.text import slugify

from governance.models import AgendaItem, Post
from tests import answers
from tests.factories import governance as making
from tests.governance.support import officers, url_walk


def find_leaking_urls(client: Client, item: AgendaItem, words: str) -> list[str]:
    """Return the admin URLs whose response contains the text or a slug made from it."""
    leaks = []
    for url in url_walk.admin_urls_for(item, words=words):
        response = client.get(url)
        assert response.status_code < 500, f"{url} returned {response.status_code}"
        text = answers.response_text(response).replace(f"q={quote_plus(words)}", "").replace(f'value="{words}"', "")
        text = text.replace(f"“{words}”", "").replace(f"<em>{words}</em>", "")
        if words in text or f"{slugify(words)}-road" in text:
            leaks.append(url)
    return leaks


def outsider_client(role: str, *, post: Post = Post.CLERK):
    """Return a client signed in as an officer of another board."""
    other = making.board("Schools Forum")
    person = {Post.CLERK: other.clerk, Post.LEAD_OFFICER: other.lead}[post]
    return officers.signed_in(person, role=role)
