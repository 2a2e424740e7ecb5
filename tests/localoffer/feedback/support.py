"""Send comments, and sign in the staff who moderate them."""

import time

from bs4 import BeautifulSoup
from django.contrib.auth.models import Group
from django.test import Client

from cms.models import User
from localoffer.feedback import actions
from localoffer.feedback.subjects import Subject
from localoffer.lib import antispam
from localoffer.models import Comment

COMMENTS_URL = "/local-offer/comments/"
PUBLISHED_URL = "/have-your-say/you-said-we-did/"
SAME_ORIGIN = {"HTTP_ORIGIN": "http://testserver"}
COMMENT_TEXT = "The page says Saturday, but nobody was there."


def parse_html(response) -> BeautifulSoup:
    return BeautifulSoup(response.content, "html.parser")


def create_staff_user(role: str) -> User:
    user = User.objects.create_user(email=f"{role}@example.org")
    user.groups.add(Group.objects.get(name=role.capitalize()))
    return user


def make_form_token(*, seconds_ago: int = 60) -> str:
    sealed = antispam.signing.dumps({"nonce": "n", "at": int(time.time()) - seconds_ago}, salt=antispam.SALT)
    return str(sealed)


def send_comment(client: Client, **fields: str):
    sent = {
        "theme": "content",
        "words": COMMENT_TEXT,
        "seal": make_form_token(),
        "service": "saturday-swimming",
    } | fields
    return client.post(f"{COMMENTS_URL}send/", sent, **SAME_ORIGIN)


def create_comment(words: str = COMMENT_TEXT, about: Subject | None = None, contact: str = "") -> Comment:
    token = antispam.idempotency_key(make_form_token(), words)
    return actions.submit_comment(about=about or Subject(), theme="content", words=words, token=token, contact=contact)
