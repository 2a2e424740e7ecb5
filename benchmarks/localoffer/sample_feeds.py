"""Generate Open Referral UK services, and files of them."""

import csv
import json
import random
from collections.abc import Iterator
from pathlib import Path
from typing import Any
from uuid import UUID

SEED = 7
WORDS = [
    "swimming",
    "for",
    "children",
    "with",
    "autism",
    "a",
    "quiet",
    "hour",
    "every",
    "week",
    "at",
    "the",
    "pool",
    "with",
    "trained",
    "staff",
    "and",
    "a",
    "hoist",
]


def generate_services(number: int, letters: int = 600) -> Iterator[dict[str, Any]]:
    """Yield deterministic Open Referral UK services with descriptions of about `letters` characters."""
    rng = random.Random(SEED)

    def key() -> str:
        return str(UUID(int=rng.getrandbits(128), version=4))

    for count in range(number):
        name = " ".join(rng.sample(WORDS, 4)).capitalize()
        description = " ".join(rng.choices(WORDS, k=letters // 6))
        yield {
            "id": key(),
            "name": f"{name} {count}",
            "status": "active",
            "description": description,
            "url": f"https://club-{count}.example.org",
            "minimum_age": rng.randrange(10),
            "maximum_age": rng.randrange(10, 25),
            "organization": {"id": key(), "name": f"Club {count}", "description": "A club"},
            "contacts": [{"id": key(), "name": "Ann", "phones": [{"id": key(), "number": f"01632 {count:06}"}]}],
            "schedules": [
                {"id": key(), "freq": "WEEKLY", "byday": day, "opens_at": "10:00", "closes_at": "11:00"}
                for day in ("SA", "TU")
            ],
            "cost_options": [{"id": key(), "option": "Child", "amount": 3}],
            "attributes": [{"id": key(), "taxonomy_term": {"name": name}} for name in ("Autism", "Things to do")],
            "service_at_locations": [
                {
                    "id": key(),
                    "location": {
                        "id": key(),
                        "name": f"Hall {count}",
                        "location_type": "physical",
                        "latitude": 52.4,
                        "longitude": -1.5,
                        "addresses": [{"id": key(), "address_1": f"{count} High St", "postal_code": "CV1 1AA"}],
                        "accessibility": [{"id": key(), "send": {"point": "step_free", "answer": "yes"}}],
                    },
                }
            ],
        }


def write_feed(file: Path, megabytes: float) -> None:
    """Write a feed of the given size, in the format of the file's extension."""
    letters = 50_000
    records = generate_services(max(1, int(megabytes * 1_000_000 / (letters * 0.97))), letters)
    with file.open("w", newline="") as out:
        if file.suffix == ".csv":
            table = csv.writer(out)
            table.writerow(["ID", "Name", "Description", "Website", "Organisation", "Postcode"])
            for record in records:
                table.writerow(
                    [
                        record["id"],
                        record["name"],
                        record["description"],
                        record["url"],
                        record["organization"]["name"],
                        "CV1 1AA",
                    ]
                )
        elif file.suffix == ".ndjson":
            out.writelines(json.dumps(record) + "\n" for record in records)
        else:
            out.write('{"contents": [')
            for count, record in enumerate(records):
                out.write(("," if count else "") + json.dumps(record))
            out.write("]}")
