"""The services that an editor chooses for a guide."""

from datetime import date

import pytest

from localoffer.guides.exporter import export_guides
from localoffer.guides.importer import import_guides
from localoffer.models import GuidePage, GuideService, Service, Status
from tests.localoffer.support.council import page, text

URL = "/local-offer/guides/sleep/"
CHOSEN = ["Sleep clinic", "Saturday swimming"]


@pytest.fixture
def guide(council):
    sleep = GuidePage.objects.get(slug="sleep")
    sleep.key_services = [
        GuideService(service=Service.objects.get(name=name), sort_order=position)
        for position, name in enumerate(CHOSEN)
    ]
    sleep.save_revision().publish()


def shown(client):
    return [text(link) for link in page(client, URL).select(".guide__helpers li a")]


@pytest.mark.usefixtures("guide")
class TestChosenServices:
    def test_a_hidden_listing_drops_out_and_a_closed_one_says_so(self, client):
        assert shown(client) == CHOSEN

        Service.objects.filter(name="Sleep clinic").update(hidden_on=date(2026, 1, 1))
        Service.objects.filter(name="Saturday swimming").update(status=Status.TEMPORARILY_CLOSED)

        assert shown(client) == ["Saturday swimming"]
        assert "Temporarily closed" in text(page(client, URL).select_one(".guide__helpers"))

    def test_they_survive_export_and_import(self, client, tmp_path):
        export_guides(tmp_path / "out")
        GuideService.objects.all().delete()

        import_guides(tmp_path / "out")

        assert shown(client) == CHOSEN
        assert import_guides(tmp_path / "out").changed == 0

    @pytest.mark.parametrize(
        ("field", "expected", "warnings"),
        [("", CHOSEN, 0), ("services: []", [], 0), ("services: [gone, saturday-swimming]", ["Saturday swimming"], 1)],
    )
    def test_a_file_changes_them_only_if_it_has_the_field(self, client, tmp_path, field, expected, warnings):
        (tmp_path / "sleep.md").write_text(f"---\ntitle: Sleep\nsummary: Bedtime.\n{field}\n---\nDim the lights.")
        lines = []

        import_guides(tmp_path, say=lines.append)

        assert (shown(client), len(lines)) == (expected, warnings)
