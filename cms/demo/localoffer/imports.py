"""A neighbour's invented directory, with one applied import and one awaiting review, and clubs for Check times."""

import json

from cms.models import User
from localoffer.imports.actions.apply import apply
from localoffer.imports.actions.plan import create_plan, populate_plan
from localoffer.imports.actions.run import import_services
from localoffer.imports.sources import rows
from localoffer.models import CheckedBy, Service, Source, Way
from localoffer.reviews.actions.confirm import Confirmer, confirm
from signpost.resources import package_path

FILE = package_path("cms.demo", "data/neighbour.json")


def load() -> None:
    """Import the feed twice. A listing is confirmed in between, so its changes are not applied automatically."""
    _load_unsure_times()
    editor = User.objects.get(email="editor@example.org")
    feeds = json.loads(FILE.read_text())
    source = Source.objects.create(
        name="Avonford directory",
        title="Avonford’s directory (invented)",
        url="https://example.org/avonford-directory",
        licence="Open Government Licence v3.0",
        licence_url="https://www.nationalarchives.gov.uk/doc/open-government-licence/version/3/",
    )
    first = populate_plan(create_plan(source=source, place="avonford-1.json", by=editor), feeds["before"])
    apply(plan=first, by=editor)
    confirm(
        service=Service.objects.get(name="Model railway evenings"),
        confirmer=Confirmer(CheckedBy.PROVIDER, "Club secretary", Way.PHONE, editor),
    )
    second = create_plan(source=source, place="avonford-2.json", by=editor, accepts_suggestions=True)
    populate_plan(second, feeds["now"])


def _load_unsure_times() -> None:
    path = package_path("cms.demo", "data/club_times.csv")
    source = "Clubs spreadsheet (invented)"
    import_services(rows(str(path), source=source), source=source, place=path.name)
