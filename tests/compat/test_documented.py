"""A program that follows release 8's user manual keeps working, as do the examples in today's."""

import argparse
import re

import pytest
import yaml
from django.contrib.auth import get_user_model
from django.core.management import get_commands, load_command_class

from governance import verify
from governance.indicators.charts import build_panels
from localoffer.models import Schedule
from tests.compat.releases import get_release_file
from tests.databases import ROOT
from tests.factories import governance as making
from tests.governance.indicators.tables import row, table

DOCUMENTED = yaml.safe_load(get_release_file(8, "documented.yaml").read_text())


@pytest.mark.everyday
@pytest.mark.parametrize("page", ["tests/compat/release_8/examples.md", "docs/reference/python-api.md"])
def test_the_python_examples_run_in_order(council, tmp_path, monkeypatch, page):
    # A Saturday club alone has no session left this week on a Saturday afternoon.
    Schedule.objects.filter(byday="SA").update(byday="SA,SU")
    board = making.board("SEND Board")
    get_user_model().objects.filter(pk=board.clerk.user_id).update(email="clerk@example.gov.uk")
    making.adopted(board)
    item = making.item(board)
    (tmp_path / "plans.csv").write_bytes(table(row(2024, 500), columns="plans").read())
    monkeypatch.chdir(tmp_path)

    script = {}
    for example in re.findall(r"```python\n(.*?)```", (ROOT / page).read_text(), re.DOTALL):
        exec(example, script)

    for name in ("names", "titles", "sessions", "decisions", "is_intact"):
        assert script[name], name
    assert "<strong>1 March 2027</strong>" in script["guide"].html
    assert (tmp_path / "report.docx").read_bytes().startswith(b"PK")
    assert script["meeting"].body == board.body
    assert script["decision"].agenda_item == item
    (period,) = build_panels(script["series"])[0].periods
    assert script["figures"] == {period.label: "500"}


@pytest.mark.everyday
@pytest.mark.parametrize(("command", "flags"), DOCUMENTED["commands"].items(), ids=DOCUMENTED["commands"])
def test_a_command_accepts_its_flags(command, flags):
    name, *subcommands = command.split()

    parser = load_command_class(get_commands()[name], name).create_parser("signpost", name)
    for subcommand in subcommands:
        (subparsers,) = [action for action in parser._actions if isinstance(action, argparse._SubParsersAction)]
        parser = subparsers.choices[subcommand]

    assert set(flags) <= set(parser._option_string_actions)


@pytest.mark.everyday
def test_the_verifier_accepts_its_flags(capsys):
    with pytest.raises(SystemExit):
        verify.main(["--help"])

    assert set(DOCUMENTED["verifier_flags"]) <= set(capsys.readouterr().out.split())


@pytest.mark.everyday
def test_the_make_targets_exist():
    targets = re.findall(r"^([a-z-]+):", (ROOT / "Makefile").read_text(), re.MULTILINE)

    assert set(DOCUMENTED["make_targets"]) <= set(targets)


@pytest.mark.everyday
def test_the_settings_are_read():
    read = re.findall(r'env(?:\.\w+)?\(\s*"([A-Z_]+)"', (ROOT / "cms/settings.py").read_text())

    assert set(DOCUMENTED["settings"]) <= set(read)


@pytest.mark.everyday
def test_the_deployment_settings_are_read():
    for path, names in DOCUMENTED["deployment_settings"].items():
        assert set(names) <= set(re.findall(r"\$\{([A-Z_]+)", (ROOT / path).read_text())), path


def test_the_link_in_an_old_review_email_leads_to_the_same_form(db, client):
    response = client.get("/local-offer/still-right/a:b/")

    assert (response.status_code, response.url) == (301, "/local-offer/confirm-listings/a:b/")
