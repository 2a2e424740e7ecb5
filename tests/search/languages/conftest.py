import pytest

from search import bootstrap
from search.indexing import outbox
from search.models import SynonymGroup, SynonymVersion

TITLES = {
    "autism": "Autism assessment",
    "dla": "Claim DLA",
    "plan": "Ask for an EHC plan",
    "speech": "Speech and language therapy",
    "care": "Day care",
    "bolter": "If your child is a bolter",
    "coffee": "Kawa dla rodziców",
}


@pytest.fixture
def directory(db, source):
    """The default synonyms and a few guides."""
    SynonymVersion.objects.all().delete()
    SynonymGroup.objects.all().delete()
    bootstrap.set_up_synonyms()
    for document_id, title in TITLES.items():
        source.put(document_id, title)
    outbox.enqueue("memory", list(source))
    outbox.drain()
