"""The HTTP APIs that release 8's manual shows still answer. They need the demo, so they have a module of their own."""

import yaml

from tests.compat.releases import get_release_file

DOCUMENTED = yaml.safe_load(get_release_file(8, "documented.yaml").read_text())


def list_fields(data):
    """Return an object's fields, and those of the objects directly inside it."""
    fields = set(data)
    for name, value in data.items():
        for child in value if isinstance(value, list) else [value]:
            if isinstance(child, dict):
                fields.update(f"{name}.{field}" for field in child)
    return fields


def test_the_public_apis_answer_with_their_fields(demonstration, client):
    for url, fields in DOCUMENTED["json"].items():
        assert set(fields) - list_fields(client.get(url).json()) == set(), url
    for url, media_type in DOCUMENTED["files"].items():
        response = client.get(url)
        assert (response.status_code, response["Content-Type"].partition(";")[0]) == (200, media_type), url
    for url, columns in DOCUMENTED["csv"].items():
        header = client.get(url).content.decode("utf-8-sig").splitlines()[0]
        assert set(columns) <= set(header.split(",")), url
    decision = client.get("/decisions.json").json()["decisions"][0]
    assert client.get(f"/decisions/{decision['id']}.json").status_code == 200
