"""Two web machines, set up by the steps in docs/operations/deploy.md. Run with `make test-machines`."""

import os
import re
import uuid
from contextlib import ExitStack
from urllib.parse import urlsplit

import pytest
from bs4 import BeautifulSoup
from django.db import connection
from django.test import override_settings
from django.urls import reverse
from wagtail.documents import get_document_model
from wagtail.images import get_image_model
from wagtail.images.tests.utils import get_test_image_file

from benchmarks.support.demo_site import ISOLATED_SETTINGS
from benchmarks.support.forms import read_form, submit_form
from benchmarks.support.preparation import add_second_factor, prepare_site, reset_password
from benchmarks.support.served_site import run_command, served_site
from cms.models import HomePage, StandardPage, User
from localoffer.models import Service
from search.backends.elasticsearch.client import connect
from tests import databases
from tests.stress.database_roles import site_role

pytestmark = [
    pytest.mark.cluster,
    pytest.mark.only_on("postgresql", reason="only PostgreSQL can be shared"),
]

SITE_URL = "https://127.0.0.1"
EDITOR = "editor@example.org"
INDEX = f"test-machines-{uuid.uuid4().hex}"


@pytest.fixture(scope="module")
def cluster(cluster_url):
    with connect(cluster_url.split(",")).options(request_timeout=30) as client:
        yield client
        for name in client.indices.get(index=f"{INDEX}*"):
            client.indices.delete(index=name)


@pytest.fixture(scope="module")
def owner_url(django_db_blocker):
    """An empty database, which this process uses too."""
    usual = connection.settings_dict["NAME"]
    with django_db_blocker.unblock():
        name = databases.create(f"signpost_machines_{uuid.uuid4().hex}")
        yield urlsplit(os.environ["DATABASE_URL"])._replace(path=f"/{name}").geturl()
        databases.drop(name)
        databases.use(usual)


@pytest.fixture(scope="module")
def data_dirs(tmp_path_factory):
    """Two data folders, which share only the folders that the manual lists."""
    manual = (databases.ROOT / "docs" / "operations" / "deploy.md").read_text()
    shared, *local = (tmp_path_factory.mktemp(name) for name in ("shared", "first", "second"))
    for name in re.findall(r"`(\w+)`", re.search(r"Mount shared storage at (.+) in each", manual)[1]):
        (shared / name).mkdir()
        for folder in local:
            (folder / name).symlink_to(shared / name)
    return local


@pytest.fixture(scope="module")
def machines(cluster, cluster_url, owner_url, data_dirs):
    first, second = ({"DATA_DIR": str(folder)} for folder in data_dirs)
    common = ISOLATED_SETTINGS | {
        "SITE_URL": SITE_URL,
        "SECRET_KEY": "",
        "DATABASE_URL": owner_url,
        "SEARCH_URL": cluster_url,
        "SEARCH_INDEX": INDEX,
        "SEARCH_AUTO_REFRESH": "1",
        "WEB_WORKERS": "1",  # so that every request to a machine meets the same page cache
    }
    run_command(common | first, "set_up", "--area=E06000053", "--area-name=Isles of Scilly", f"--admin-email={EDITOR}")
    run_command(common | first, "ledger", "key")
    common |= {name.upper(): (data_dirs[0] / name).read_text().strip() for name in ("secret_key", "checkpoint_key")}
    run_command(common | second, "set_up")
    prepare_site()
    User.objects.update(is_superuser=True)
    with site_role() as database_url, override_settings(SECRET_KEY=common["SECRET_KEY"]), ExitStack() as stack:
        common["DATABASE_URL"] = database_url
        yield [stack.enter_context(served_site(common | own, public_url=SITE_URL)) for own in (first, second)]


class Browser:
    """A visitor's connection to one machine."""

    def __init__(self, machine, session):
        self.url, self.session = machine.url, session

    def get(self, path, **params):
        return self.session.get(self.url + path, params=params, allow_redirects=False)

    def post(self, path, data=None, **files):
        token = {"csrfmiddlewaretoken": self.session.cookies["csrftoken"]}
        return self.session.post(self.url + path, (data or {}) | token, files=files, allow_redirects=False)

    def save(self, path, values, **files):
        """Open a form, change some of its values and submit it."""
        response = self.post(path, read_form(self.get(path).text, next(iter(values))) | values, **files)
        assert response.is_redirect, BeautifulSoup(response.text, "html.parser").select(".messages, .error-message")


@pytest.fixture
def editor(machines):
    """An editor's connections to both machines, with one set of cookies. They signed in on the first."""
    password, codes = reset_password(EDITOR), add_second_factor(EDITOR)
    with machines[0].open_session() as first, machines[1].open_session() as second:
        second.cookies = first.cookies
        response = submit_form(first, machines[0].url + reverse("account_login"), login=EDITOR, password=password)
        submit_form(first, response.url, code=codes[0])
        yield Browser(machines[0], first), Browser(machines[1], second)


@pytest.fixture
def family(machines):
    """An anonymous visitor to the second machine."""
    with machines[1].open_session() as session:
        yield Browser(machines[1], session)


def add_listing(browser, name, **values):
    values = {"name": name, "kind": "service", "description": "A weekly group.", "email": "club@example.org", **values}
    browser.save(reverse("service:add"), values | {"action-publish": "1"})
    return Service.objects.get(name=name)


def test_signing_in_or_out_on_one_machine_applies_to_the_other(editor, family):
    first, second = editor
    assert (second.get("/admin/").status_code, family.get("/admin/").status_code) == (200, 302)
    first.session.cookies = first.session.cookies.copy()  # the cookie survives, so only the server can end the session

    second.post(reverse("account_logout"))

    assert first.get("/admin/").status_code == 302


def test_a_photo_uploaded_to_one_machine_is_resized_and_served_by_the_other(editor, family):
    first, _ = editor
    first.save(
        reverse("wagtailimages:add"), {"title": "Hall"}, file=("hall.png", get_test_image_file().file.getvalue())
    )
    image = get_image_model().objects.get(title="Hall")
    listing = add_listing(first, "Drama club", photo=image.pk, photo_alt="The hall")

    path = re.search(r'src="(/media/[^"]+)"', family.get(listing.get_absolute_url()).text)[1]

    assert family.get(path).headers["Content-Type"].startswith("image/")
    assert first.get(path).content == family.get(path).content
    first.post(reverse("wagtailimages:delete", args=[image.pk]))
    assert family.get(path).status_code == 404


def test_a_document_uploaded_to_one_machine_is_served_by_the_other(editor):
    first, second = editor

    first.save(reverse("wagtaildocs:add"), {"title": "Times"}, file=("times.txt", b"Mondays at 4pm"))

    assert second.get(get_document_model().objects.get(title="Times").url).content == b"Mondays at 4pm"


def test_an_import_previewed_on_one_machine_is_confirmed_on_the_other(editor, family):
    first, second = editor
    preview = first.post(reverse("import_redirects"), file=("links.csv", b"From,To\n/old-offer,/local-offer/\n"))
    button = BeautifulSoup(preview.text, "html.parser").select_one("[name=confirm]")

    second.post(button.find_parent("form")["action"], {"confirm": button["value"]})

    assert family.get("/old-offer").headers["Location"].endswith("/local-offer/")


def test_a_page_published_on_one_machine_replaces_the_copy_cached_by_the_other(machines, editor, family):
    first, _ = editor
    values = {"title": "News", "slug": "news", "introduction": "Old news", "body-count": "0", "action-publish": "1"}
    first.save(reverse("wagtailadmin_pages:add", args=["cms", "standardpage", HomePage.objects.get().pk]), values)
    assert "Old news" in family.get("/news/").text
    machines[1].wait_until(lambda: "Cache-Status" in family.get("/news/").headers)

    edit = reverse("wagtailadmin_pages:edit", args=[StandardPage.objects.get(slug="news").pk])
    first.save(edit, values | {"introduction": "Fresh news"})

    assert "Fresh news" in family.get("/news/").text


def test_a_listing_edited_on_one_machine_changes_on_the_other_and_in_its_search(machines, cluster, editor, family):
    first, _ = editor
    listing = add_listing(first, "Trampoline club")
    path, search, wait_until = listing.get_absolute_url(), reverse("localoffer:search"), machines[1].wait_until
    wait_until(lambda: "Trampoline club" in family.get(search, q="trampoline").text)
    wait_until(lambda: "Cache-Status" in family.get(path).headers)

    first.save(reverse("service:edit", args=[listing.pk]), {"name": "Pottery club"})

    assert "Pottery club" in family.get(path).text
    # Indexing is left to the background if another process holds the lock.
    wait_until(lambda: "Pottery club" in str(cluster.search(index=f"{INDEX}*", size=100)))
    wait_until(lambda: "Pottery club" in family.get(search, q="pottery").text)
    wait_until(
        lambda: "Pottery club" in family.get(reverse("localoffer:suggestions"), q="potte").text
    )  # from the local index
    assert "Trampoline club" not in family.get(search, q="trampoline").text
