import os

import pytest

from signpost.exports.formats import FORMATS


@pytest.fixture(autouse=True)
def needs_pango():
    if not FORMATS["pdf"].is_available() and not os.environ.get("CI"):
        pytest.skip("Pango is not installed.")
