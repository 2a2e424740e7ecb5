import pytest
from wagtail.models import Site

from cms.models import SiteSettings

pytestmark = pytest.mark.usefixtures("demonstration")


@pytest.mark.parametrize("url", ["/decisions.json", "/decisions/1.json", "/local-offer/search.json"])
def test_demo_json_is_marked(client, url):
    assert client.get(url).json()["demonstration"].startswith("Demonstration, not Coventry City Council.")


def test_demo_csv_is_marked_once(client):
    first_row = client.get("/decisions.csv").content.decode().splitlines()[1]

    assert first_row.count("Demonstration") == 1


def test_data_of_a_real_council_is_not_marked(client):
    site = SiteSettings.for_site(Site.objects.get(is_default_site=True))
    site.demonstration = False
    site.save()

    assert "demonstration" not in client.get("/decisions.json").json()
