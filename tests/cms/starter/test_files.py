"""The starter files are fit for any council as they stand."""

import re

import pytest

from cms.starter.files import LANGUAGE_HELP, read_age_guides, read_files

pytestmark = pytest.mark.everyday

GUIDES = {file.name: file for file in read_files() if file.kind == "guides"}
INVENTED = re.compile(r"coventry|warwickshire|01632|07700 ?900|example\.(?:org|com)|@today", re.IGNORECASE)


def test_no_file_has_invented_or_local_details():
    for file in read_files():
        assert not INVENTED.findall(file.text), file.key
        assert not {"services", "reviewed_on", "review_by", "owner"} & set(file.fields), file.key


def test_each_guide_ends_with_its_sources():
    for file in GUIDES.values():
        last_section = file.text.split("\n## ")[-1]
        assert last_section.startswith("Official sources\n"), file.key
        assert "](https://" in last_section, file.key


def test_links_and_pictures_resolve(client, db):
    paths = set()
    for file in read_files():
        paths.update(re.findall(r"\]\((/[^)#?]*)", file.text))
        for picture in re.findall(r"!\[.*?\]\((.*?)\)", file.text):
            assert (file.folder / picture).is_file()

    others = paths - {f"/local-offer/guides/{slug}/" for slug in GUIDES}
    assert [path for path in others if client.get(path).status_code != 200] == []


def test_the_health_guide_gives_the_allergy_policy_duty_with_its_source():
    text = GUIDES["complex-health-needs"].text

    assert "allergy safety policy" in text.split("## What the school must do")[1].split("\n## ")[0]
    assert "legislation.gov.uk/ukpga/2026/21/section/34" in text


def test_key_guides_exist():
    for slugs in (*read_age_guides().values(), *(file.fields.get("guides", []) for file in read_files())):
        assert set(slugs) <= set(GUIDES)


def test_a_guide_defines_only_terms_that_it_uses():
    for file in GUIDES.values():
        text, _, definitions = file.fields["body"].lower().partition("## words used here")
        shown = " ".join([file.fields["title"], file.fields["summary"], text]).lower()
        for term in re.findall(r"^\*\*(.+?)\*\*", definitions, re.MULTILINE):
            assert term in shown, file.key


def test_language_help_explains_browser_translation_in_each_language():
    for file in read_files():
        if file.key == LANGUAGE_HELP or file.kind == "translations":
            assert all(name in file.text for name in ("Chrome", "Safari", "Google", "Apple")), file.key
