"""Follows every link of the demonstration from its first page on: none leads nowhere, and what holds for
one public page holds for all of them."""

import re
from collections import Counter

import pytest

from tests.crawler import crawl

BANNER = "Demonstration, not Coventry City Council. Services, people, meetings, votes, decisions and figures"
MOST_QUERIES = 60


@pytest.mark.slow
def test_every_page_that_a_link_leads_to(demonstration, client):
    problems = {path: _wrong(response, html, queries) for path, response, html, queries in crawl(client)}

    assert {path: found for path, found in problems.items() if found} == {}
    assert len(problems) > 150


def _wrong(response, text, queries):
    if response.status_code != 200:
        return [f"answers {response.status_code}"]
    if not text:
        return []
    found = []
    if BANNER not in text:
        found.append("does not say that it is a demonstration")
    if len(re.findall("<h1[ >]", text)) != 1:
        found.append("has not exactly one heading of the first level")
    if not re.search(r"<title>\s*\S.* - Coventry SEND</title>", text):
        found.append("has no title of its own")
    found += [
        f"has the id {name} twice" for name, times in Counter(re.findall(r' id="([^"]+)"', text)).items() if times > 1
    ]
    if re.search(r'<script(?![^>]* src=)(?![^>]*application/json)|<style| style="| on[a-z]+="', text):
        found.append("has something inline")
    if queries > MOST_QUERIES:
        found.append(f"asks the database {queries} times")
    return found
