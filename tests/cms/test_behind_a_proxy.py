"""`make run` trusts a reverse proxy on the same machine."""

import shlex
from pathlib import Path
from typing import Any

from waitress.adjustments import Adjustments
from waitress.server import create_server

MAKEFILE = Path(__file__).parents[2] / "Makefile"


def test_forwarded_address_and_scheme_are_trusted() -> None:
    seen: dict[str, Any] = {}
    _, _, command = MAKEFILE.read_text().replace("\\\n", " ").partition("waitress-serve ")
    options, _ = Adjustments.parse_args(shlex.split(command.splitlines()[0].replace("$(PORT)", "0")))
    del options["help"], options["call"]
    server = create_server(lambda environ, start: seen.update(environ) or [], **options)
    forwarded = {"HTTP_X_FORWARDED_FOR": "81.2.3.4", "HTTP_X_FORWARDED_PROTO": "https"}

    server.application({"REMOTE_ADDR": "127.0.0.1", "SERVER_PORT": "80"} | forwarded, None)
    server.close()

    assert (seen["REMOTE_ADDR"], seen["HTTP_X_FORWARDED_PROTO"]) == ("81.2.3.4", "https")
