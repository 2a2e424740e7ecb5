"""Create the documents and editions that evidence comes from."""

from governance.documents.actions import editions
from governance.imports.actions import historic
from governance.states import EditionState
from tests.factories.governance import BY


def create_document(board, kind):
    return editions.create_document(title=kind.label, slug=kind.value, kind=kind, overseen_by=board.body, by=BY)


def import_edition(document, slug, state=EditionState.IN_FORCE, **details):
    return historic.import_edition(
        document=document, slug=slug, title=f"{document.slug} {slug}", state=state, source="A paper", by=BY, **details
    )
