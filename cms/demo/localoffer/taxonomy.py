"""A merged demo term, so that there is a merge to inspect and undo."""

from cms.models import User
from localoffer.models import Term
from localoffer.taxonomy.actions import merge


def load() -> None:
    """Run after the listings have been loaded. No listing uses the merged term."""
    into = Term.objects.get(vocabulary__code="topic", code="short-breaks-and-respite")
    term = Term.objects.create(vocabulary=into.vocabulary, name="Short break schemes", position=99)
    merge(term=term, into=into, by=User.objects.get(email="editor@example.org"))
