"""A migration must keep doing the same thing when application code changes."""

import ast

import pytest

from tests.databases import ROOT

pytestmark = pytest.mark.everyday

PACKAGES = {"cms", "governance", "localoffer", "search", "signpost"}
# The one exception. It imports only Django, and its behaviour must never change.
ALLOWED = "from signpost.database import migration_batches"


def test_migrations_import_no_application_helpers():
    """makemigrations writes `import app.module` for field classes and defaults; helpers arrive by `from` imports."""
    paths = list(ROOT.glob("*/migrations/0*.py"))
    imports = [
        (path.name, node.module)
        for path in paths
        for node in ast.walk(ast.parse(path.read_text()))
        if isinstance(node, ast.ImportFrom) and node.module.split(".")[0] in PACKAGES and ast.unparse(node) != ALLOWED
    ]

    assert paths
    assert imports == []


def test_migration_batches_import_only_django():
    tree = ast.parse((ROOT / "signpost/database/migration_batches.py").read_text())
    imports = [ast.unparse(node) for node in ast.walk(tree) if isinstance(node, ast.Import | ast.ImportFrom)]

    assert [line for line in imports if not line.startswith("from django.")] == []
