"""A migration must keep doing the same thing when application code changes."""

import ast

from tests.databases import ROOT

PACKAGES = {"cms", "governance", "localoffer", "search", "signpost"}


def test_migrations_import_no_application_helpers():
    """makemigrations writes `import app.module` for field classes and defaults; helpers arrive by `from` imports."""
    paths = list(ROOT.glob("*/migrations/0*.py"))
    imports = [
        (path.name, node.module)
        for path in paths
        for node in ast.walk(ast.parse(path.read_text()))
        if isinstance(node, ast.ImportFrom) and node.module.split(".")[0] in PACKAGES
    ]

    assert paths
    assert imports == []
