"""Invented unmet needs for the last six months."""

import csv
from datetime import date

from search.unmet_needs.actions import count_unmet_need, months_before
from search.unmet_needs.summary import SearchSummary
from signpost.resources import package_path

FILE = package_path("cms.demo", "data/unmet_needs.csv")


def load(day: date) -> None:
    with FILE.open(newline="", encoding="utf-8") as file:
        for row in csv.DictReader(file):
            codes = tuple((facet, code) for facet, _, code in (pair.partition(":") for pair in row["codes"].split()))
            count_unmet_need(
                asking=SearchSummary(codes, row["age_band"], row["area"]),
                month=months_before(day, int(row["months_ago"])),
                times=int(row["times"]),
            )
