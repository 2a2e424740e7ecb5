"""The cast: two boards, and the route over both."""

import shutil
from copy import deepcopy
from pathlib import Path

import pytest
from wagtail.documents import get_document_model

from governance.ledger import checkpoints
from governance.models import Post
from tests import databases
from tests.factories import governance as making
from tests.governance.support import approval_rounds, officers

# What is made once for a module


@pytest.fixture(scope="module")
def once_a_module(django_db_setup, django_db_blocker):
    """What fixtures of a module write after this stands until the module ends."""
    with django_db_blocker.unblock(), databases.standing():
        yield


@pytest.fixture(scope="module")
def standing():
    """What all tests of a module begin with, by the names of their fixtures. A module whose tests begin alike makes it
    once, in a fixture of its own by this name; in any other each test makes what it asks for."""
    return {}


@pytest.fixture(scope="module")
def one_board(once_a_module):
    """For modules whose tests start with one board."""
    return {"send": making.board("SEND Board")}


@pytest.fixture(scope="module")
def under_way(once_a_module):
    """For modules whose tests begin with an edition before the first of two boards."""
    send, wellbeing = making.board("SEND Board"), making.board("Health and Wellbeing Board")
    route, edition = making.route(send, wellbeing), making.draft(send)
    submission = making.submit(edition, route, send)
    edition.refresh_from_db()
    return {"send": send, "wellbeing": wellbeing, "route": route, "edition": edition, "submission": submission}


@pytest.fixture(scope="module")
def before_a_quorum(once_a_module):
    """For modules whose tests begin with a text before the first of two boards, which has a quorum; with their people."""
    cast = approval_rounds.boards()
    submission = approval_rounds.submit(cast, approval_rounds.draft(cast))
    return {"cast": cast, "members": officers.with_quorum(cast.board), "submission": submission}


@pytest.fixture
def beginning(standing, db):
    """What stands, for one test: it may change what it gets."""
    return deepcopy(standing)


# The cast


@pytest.fixture
def send(beginning):
    return beginning.get("send") or making.board("SEND Board")


@pytest.fixture
def wellbeing(beginning):
    return beginning.get("wellbeing") or making.board("Health and Wellbeing Board")


@pytest.fixture
def monitoring(beginning):
    return beginning.get("monitoring") or making.council_officer(Post.MONITORING_OFFICER)


@pytest.fixture
def protection(beginning):
    return beginning.get("protection") or making.council_officer(Post.DATA_PROTECTION_OFFICER)


@pytest.fixture
def route(beginning, send, wellbeing):
    return beginning.get("route") or making.route(send, wellbeing)


@pytest.fixture
def edition(beginning, send):
    return beginning.get("edition") or making.draft(send)


@pytest.fixture
def submission(beginning, send, route, edition):
    return beginning.get("submission") or making.submit(edition, route, send)


@pytest.fixture
def item(beginning, send, submission):
    """The submission on the agenda of a meeting that was held."""
    return beginning.get("item") or making.item(send, submission)


# What only a module's own `standing` has


@pytest.fixture
def decision(beginning):
    return beginning["decision"]


@pytest.fixture
def members(beginning):
    return beginning["members"]


@pytest.fixture
def committee(beginning):
    return beginning["committee"]


@pytest.fixture
def governed(beginning):
    return beginning["governed"]


@pytest.fixture
def root(beginning):
    return beginning["root"]


@pytest.fixture(autouse=True)
def no_checkpoints(settings):
    """A database that rolls back leaves files behind: no checkpoint, key or check of another test's ledger."""
    shutil.rmtree(checkpoints.folder(), ignore_errors=True)
    (settings.DATA_DIR / "checkpoint_key").unlink(missing_ok=True)


@pytest.fixture
def upload(beginning):
    """The document of which the file was pinned with what stands. No database puts the file back for the next test."""
    document = get_document_model().objects.get()
    stored = Path(document.file.path)
    kept = stored.read_bytes()
    yield document
    stored.write_bytes(kept)


# The officers' screens


@pytest.fixture
def cast(beginning):
    """The people of two boards, with the screens they work in."""
    return beginning.get("cast") or approval_rounds.boards()


@pytest.fixture
def clerk(cast):
    """The browser of the clerk of both boards."""
    return officers.signed_in(cast.clerk)


@pytest.fixture
def lead(cast):
    """The browser of the lead officer."""
    return officers.signed_in(cast.lead)
