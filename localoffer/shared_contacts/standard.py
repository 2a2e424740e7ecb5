"""The contacts that the starter pages use. Every site can show them, even before their details are entered."""

import csv
from dataclasses import dataclass
from functools import cache

from signpost.resources import package_path

LOCAL_OFFER_TEAM = "local-offer"
SEND_TEAM = "send-team"
CHILD_SAFEGUARDING = "child-safeguarding"
URGENT = (CHILD_SAFEGUARDING, "adult-safeguarding")


@dataclass(frozen=True, slots=True)
class StandardContact:
    """`hint` is for the editor. An urgent or independent service has `advice` and a national finder to fall back on."""

    key: str
    name: str
    hint: str
    advice: str
    finder_text: str
    finder_url: str
    # The names that families search for, separated by "|". The first kind, such as "transport", needs a word such as
    # "team" or "number". The second kind, such as "caseworker", means the team alone or in a sentence.
    other_names: str = ""
    team_names: str = ""


@cache
def get_standard_contacts() -> dict[str, StandardContact]:
    with package_path("localoffer", "data/standard_contacts.csv").open(encoding="utf-8", newline="") as file:
        return {row["key"]: StandardContact(**row) for row in csv.DictReader(file)}
