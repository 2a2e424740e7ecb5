"""Importing and exporting guides as Markdown files."""

import re
from contextlib import suppress
from pathlib import Path

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st
from wagtail.models import Revision

from localoffer.guides.importer import import_guides, parse_guide
from localoffer.imports.exceptions import InvalidRowError
from localoffer.imports.term_mapping import Terms
from localoffer.lib.safe_markdown import to_bounded_html
from localoffer.models import GuidePage, Term, TermMapping
from localoffer.search import documents
from search.models import Note
from tests.localoffer.support.feeds import run
from tests.properties import examples

pytestmark = pytest.mark.usefixtures("directory")

GUIDE = """---
title: How to ask for an EHC needs assessment
summary: You can ask yourself. The council has 6 weeks to answer.
kind: guide            # guide | apply (a form to fill) | contact (a team or person)
topics: [Your rights and disagreements]
needs: [Autism]
min_age: 0
max_age: 25
also_called: [ehcp application, echp]
statutory: [LO32]
reviewed_on: 2026-09-01
review_by: 2027-09-01
owner: SEND team
---
## What you can do now

1. Write to the council.
"""


def write_guides(folder: Path, **guides: str) -> Path:
    for slug, text in guides.items():
        (folder / f"{slug.replace('_', '-')}.md").write_text(text)
    return folder


def test_guide_is_published_with_file_name_as_slug(tmp_path: Path) -> None:
    output, code = run("import_guides", write_guides(tmp_path, ask_for_a_plan=GUIDE))

    guide = GuidePage.objects.get()
    assert (output, code) == (["1 added, 0 changed, 0 unchanged, 0 gone, 0 refused"], 0)
    assert guide.live
    assert guide.address == "/local-offer/guides/ask-for-a-plan/"
    assert guide.title == "How to ask for an EHC needs assessment"
    assert (guide.min_age, guide.max_age) == (0, 25)
    assert guide.also_called == ["ehcp application", "echp"]
    assert guide.statutory == ["LO32"]
    assert [term.name for term in guide.topics()] == ["Your rights and disagreements"]
    assert [term.name for term in guide.needs()] == ["Autism"]
    assert guide.looked_after_by == "SEND team"
    assert guide.plain_text == "What you can do now\n\nWrite to the council."


def test_import_is_idempotent(tmp_path: Path) -> None:
    folder = write_guides(tmp_path, ask_for_a_plan=GUIDE)
    import_guides(folder)
    revisions, notes = Revision.objects.count(), Note.objects.count()

    outcome = import_guides(folder)

    assert str(outcome) == "0 added, 0 changed, 1 unchanged, 0 gone, 0 refused"
    assert (Revision.objects.count(), Note.objects.count()) == (revisions, notes)


def test_export_round_trip(tmp_path: Path) -> None:
    tricky = GUIDE.replace("Your rights and disagreements", '"Home, equipment and housing"')
    tricky = tricky.replace("How to ask for an EHC needs assessment", '"Yes: no # 2026"')
    run("import_guides", write_guides(tmp_path, ask_for_a_plan=GUIDE, tricky=tricky))
    out = tmp_path / "new" / "folder"

    output, code = run("export_guides", out)
    assert (output, code) == (["2 added, 0 changed, 0 unchanged, 0 gone, 0 refused"], 0)
    assert run("import_guides", out)[0] == ["0 added, 0 changed, 2 unchanged, 0 gone, 0 refused"]

    GuidePage.objects.get(slug="tricky").unpublish()
    assert run("export_guides", out)[0] == ["gone tricky", "0 added, 0 changed, 1 unchanged, 1 gone, 0 refused"]
    (tmp_path / "a-file").write_text("")
    assert run("export_guides", tmp_path / "a-file")[1] == 2


def test_changed_file_publishes_new_revision(tmp_path: Path) -> None:
    import_guides(write_guides(tmp_path, ask_for_a_plan=GUIDE))

    outcome = import_guides(write_guides(tmp_path, ask_for_a_plan=GUIDE.replace("needs: [Autism]", "needs: [ADHD]")))

    guide = GuidePage.objects.get()
    assert outcome.changed == 1
    assert [term.name for term in guide.needs()] == ["ADHD"]
    assert guide.revisions.count() == 2
    assert not guide.has_unpublished_changes


@pytest.mark.parametrize(
    ("field", "old", "new"),
    [
        ("title", "title: How to ask for an EHC needs assessment", "title:"),
        ("title", "title: How to ask for an EHC needs assessment", "title: [a, b]"),
        ("summary", "summary: You can ask yourself. The council has 6 weeks to answer.\n", ""),
        ("kind", "kind: guide ", "kind: leaflet "),
        ("topics", "[Your rights and disagreements]", "{a: b}"),
        ("min_age", "min_age: 0", "min_age: none yet"),
        ("max_age", "max_age: 25", "max_age: -1"),
        ("max_age", "min_age: 0\nmax_age: 25", "min_age: 20\nmax_age: 5"),
        ("reviewed_on", "2026-09-01\nreview_by", "2026-02-31\nreview_by"),
        ("colour", "owner: SEND team", "colour: red"),
        ("also_called", "[ehcp application, echp]", "{a: b}"),
        ("front matter", "title: How", "title: : How"),
        ("front matter", "---\ntitle", "title"),
        ("body", "## What you can do now\n\n1. Write to the council.\n", ""),
        ("body", "1. Write to the council.", ">" * 3000 + " Write to the council."),
    ],
)
def test_invalid_file_is_reported_and_others_are_imported(tmp_path: Path, field: str, old: str, new: str) -> None:
    assert old in GUIDE
    folder = write_guides(tmp_path, bad=GUIDE.replace(old, new), good=GUIDE)

    output, code = run("import_guides", folder)

    assert code == 1
    assert output[0].startswith(f"refused bad: {field}: ")
    assert output[-1] == "1 added, 0 changed, 0 unchanged, 0 gone, 1 refused"
    assert GuidePage.objects.get().slug == "good"


def test_unknown_topic_is_skipped_until_mapped(
    tmp_path: Path,
) -> None:
    folder = write_guides(tmp_path, ask_for_a_plan=GUIDE.replace("topics: [", "topics: [Parents, "))

    output, code = run("import_guides", folder)

    assert code == 0
    assert output[0].startswith("unknown ask-for-a-plan: topics: “Parents” is not a known need or topic")
    assert [term.name for term in GuidePage.objects.get().topics()] == ["Your rights and disagreements"]
    TermMapping.objects.create(theirs="parents", term=Term.objects.get(code="parents-carers-and-siblings"))
    assert run("import_guides", folder) == (["0 added, 1 changed, 0 unchanged, 0 gone, 0 refused"], 0)
    assert len(GuidePage.objects.get().topics()) == 2


def test_a_topic_with_commas_in_its_name_needs_no_quotation_marks(tmp_path: Path) -> None:
    named = "topics: [Home, equipment and housing, Parents, carers and siblings]"

    import_guides(write_guides(tmp_path, ask_for_a_plan=re.sub("topics: .*", named, GUIDE)), say=pytest.fail)

    topics = GuidePage.objects.get().terms.filter(term__vocabulary__code="topic")
    assert {each.term.name for each in topics} == {"Home, equipment and housing", "Parents, carers and siblings"}


def test_utf16_file_from_windows_is_imported(tmp_path: Path) -> None:
    (tmp_path / "plan.md").write_text(GUIDE.replace("SEND team", "Café team"), "utf-16", newline="\r\n")

    import_guides(tmp_path, say=pytest.fail)

    assert GuidePage.objects.get().looked_after_by == "Café team"


def test_binary_file_is_reported(tmp_path: Path) -> None:
    (tmp_path / "bad.md").write_bytes(b"%PDF\0")

    assert run("import_guides", tmp_path)[0][0].startswith("refused bad: file: is not text")


def test_missing_folder_is_reported(tmp_path: Path) -> None:
    output, code = run("import_guides", tmp_path / "nowhere")

    assert code == 2
    assert "nowhere" in output[-1]


@pytest.mark.parametrize(
    ("body", "reason"),
    [("[" * 20_000, "square brackets"), ("> " * 25 + "deep", "quotations within quotations")],
)
def test_pathological_markdown_is_rejected(tmp_path: Path, body: str, reason: str) -> None:
    output, _ = run("import_guides", write_guides(tmp_path, slow=GUIDE + body, good=GUIDE))

    assert reason in output[0]
    assert output[-1] == "1 added, 0 changed, 0 unchanged, 0 gone, 1 refused"


def test_many_links_are_allowed() -> None:
    assert to_bounded_html("[a link](https://example.org/)\n" * 500).count("<a ") == 500


@settings(max_examples=examples(100), deadline=None, suppress_health_check=[HealthCheck.function_scoped_fixture])
@given(front=st.text(max_size=60), body=st.text(max_size=20))
def test_arbitrary_input_parses_or_raises_row_error(front: str, body: str) -> None:
    terms = Terms({})
    with suppress(InvalidRowError):
        assert parse_guide("guide", f"---\n{front}\n---\n{body}", terms).values["title"]


def test_only_published_guides_are_indexed(tmp_path: Path) -> None:
    import_guides(write_guides(tmp_path, ask_for_a_plan=GUIDE))
    document = documents.guide_document("ask-for-a-plan")
    Note.objects.all().delete()

    GuidePage.objects.get().unpublish()

    assert document is not None
    assert (document.kind, document.url) == ("guide", "/local-offer/guides/ask-for-a-plan/")
    assert document.codes["need"] == {"autism", "communication-and-interaction"}
    assert "Write to the council." in document.body
    assert documents.guide_document("ask-for-a-plan") is None
    assert ("guide", "ask-for-a-plan") in Note.objects.values_list("source", "document_id")


def test_slug_change_reindexes_old_and_new_slugs(tmp_path: Path) -> None:
    import_guides(write_guides(tmp_path, ask_for_a_plan=GUIDE))
    Note.objects.all().delete()
    guide = GuidePage.objects.get()
    guide.slug = "ehc-needs-assessment"

    guide.save_revision().publish()

    assert {"ask-for-a-plan", "ehc-needs-assessment"} <= set(Note.objects.values_list("document_id", flat=True))


def test_control_characters_and_lines_in_front_matter_never_reach_the_database(tmp_path: Path) -> None:
    run("import_guides", write_guides(tmp_path, odd='---\ntitle: "a\\0b\\nc"\nsummary: "S\\x07"\n---\nText.\n'))

    guide = GuidePage.objects.get()
    assert (guide.title, guide.summary) == ("ab c", "S")


@pytest.mark.parametrize("written", ["21/09/2026", "21 Sep 2026", "2026/09/21"])
def test_dates_can_be_written_in_the_usual_ways(written: str) -> None:
    guide = parse_guide("guide", GUIDE.replace("2026-09-01", written), Terms())

    assert guide.values["reviewed_on"].isoformat() == "2026-09-21"


def test_front_matter_is_read_as_typed() -> None:
    text = "\n---\nTitle:\xa0No\nsummary: 1.10\nAlso called: [0300, 10:30]\nmax-age: '16'\n---\n##\xa0Apply\n-\xa0Ask"

    values = parse_guide("guide", text, Terms()).values

    assert (values["title"], values["summary"], values["max_age"]) == ("No", "1.10", 16)
    assert values["also_called"] == ["0300", "10:30"]
    assert values["body"] == "<h2>Apply</h2>\n<ul>\n<li>Ask</li>\n</ul>\n"


@pytest.mark.parametrize(
    ("lines", "field", "code"),
    [
        ("layout: page\ndraft: true", "layout, draft", "unknown_field"),
        ("needs: [ADHD]", "needs", "repeated_field"),
        ("owner: Team #2", "owner", "unquoted_hash"),
    ],
)
def test_front_matter_is_never_ignored_silently(lines: str, field: str, code: str) -> None:
    with pytest.raises(InvalidRowError) as raised:
        parse_guide("guide", GUIDE.replace("owner: SEND team", lines), Terms())

    assert (raised.value.field, raised.value.code) == (field, code)
