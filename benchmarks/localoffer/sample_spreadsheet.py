"""Generate a directory as a council's spreadsheet has it: with postcodes but no coordinates, and times in words."""

import csv
import io
import random
from collections.abc import Sequence
from pathlib import Path

from benchmarks.support.demo_site import ROOT

SAMPLE = Path(ROOT, "tests/localoffer/data/messy_directory/table.csv")
SEED = 7
# The sample has few places to go, so these are added to it.
PLACES = (
    ("Tumble Barn soft play", "Every day 09:30-17:00", "Soft play centre with a sensory room and step-free access"),
    ("Mill Lane Museum", "Tuesday to Sunday 10:00-16:00", "Local history museum with a lift and an accessible toilet"),
    ("Heron Country Park", "Dawn to dusk", "Country park with a playground and a Changing Places toilet"),
    ("Brookside Farm Park", "Weekends and school holidays", "Farm park with animals to feed and Blue Badge parking"),
)


def build_spreadsheet(count: int, postcodes: Sequence[str], *, extra_sentences: int = 0) -> bytes:
    """Return a CSV file that recombines the tests' untidy table. Each row has a name and a venue of its own."""
    rng = random.Random(SEED)
    samples = list(csv.DictReader(SAMPLE.read_text(encoding="utf-8-sig").splitlines()))
    for name, times, description in PLACES:
        place = {"name": name, "frequency": times, "description": description, "category": "Days out"}
        samples.append(samples[0] | place | {"organisation": "", "price": "£5"})
    output = io.StringIO()
    table = csv.DictWriter(output, list(samples[0]))
    table.writeheader()
    for number in range(count):
        row = dict(rng.choice(samples))
        row["id"] = str(number)
        row["name"] += f" {number}"
        row["description"] = ". ".join(sample["description"] for sample in (row, *rng.sample(samples, extra_sentences)))
        row["venue"] = f"Hall {number}, Sample Street"
        row["postcode"] = rng.choice(postcodes)
        table.writerow(row)
    return output.getvalue().encode()
