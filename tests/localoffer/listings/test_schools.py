"""An imported school's page and cards."""

import pytest

import search.indexing.actions
from localoffer.listings.questionnaire import SEN_REPORT_QUESTION
from localoffer.models import Kind, Service
from tests.factories.schools import make_school
from tests.localoffer.support.council import page, text

pytestmark = pytest.mark.django_db

NOT_CHECKED = "not checked"
CLUB_FACTS = (NOT_CHECKED, "Cost", "When")


@pytest.mark.parametrize(
    ("facts", "shown", "not_shown"),
    [
        ({}, "school admissions", "Specialist"),
        ({"phase": "nursery"}, "contact the nursery", "school admissions"),
        (
            {"type": "mainstream_with_base", "base": "sen_unit", "specialist_places": 12, "capacity": 682},
            "12 pupils when it is full. This is not the number of vacancies",
            "682",
        ),
        ({"type": "special"}, "The council decides", "when it is full"),
        ({"type": "special", "is_independent": True}, "charge fees", "SEN information report"),
        (
            {"type": "alternative_provision", "base": "sen_unit", "specialist_places": 20},
            "arranges a place",
            "SEN unit",
        ),
        ({"type": "special", "specialist_places": 40, "pupils": 37}, "40 pupils", "37"),
        ({"type": "college", "establishment_type": "Special post 16 institution"}, "The council decides", "to apply"),
        ({"type": "college"}, "Contact the college", "SEN information report"),
    ],
)
def test_page_suits_the_type_of_school(client, facts, shown, not_shown):
    content = text(page(client, make_school(**facts).get_absolute_url()).main)

    assert shown in content
    assert "Department for Education" in content
    assert not [words for words in (not_shown, *CLUB_FACTS) if words in content]


def test_a_club_has_the_facts_that_a_school_leaves_out(client):
    club = Service.objects.create(name="Chess club", kind=Kind.ACTIVITY)

    content = text(page(client, club.get_absolute_url()).main)

    assert [words for words in CLUB_FACTS if words not in content] == []


@pytest.mark.parametrize(
    ("facts", "is_mentioned"),
    [
        ({}, True),
        ({"type": "mainstream_with_base", "phase": "secondary"}, True),
        ({"type": "college", "establishment_type": "Academy 16-19 converter"}, True),
        ({"type": "college", "establishment_type": "Further education"}, False),
        ({"phase": "nursery"}, False),
        ({"is_independent": True}, False),
        ({"type": "special"}, False),
        ({"type": "alternative_provision"}, False),
    ],
)
def test_inclusion_strategy_is_mentioned_only_where_it_is_required(client, facts, is_mentioned):
    content = text(page(client, make_school(**facts).get_absolute_url()).main)

    assert ("must publish an inclusion strategy" in content) is is_mentioned


def test_report_is_linked_once(client):
    school = make_school()
    school.answers.create(question=SEN_REPORT_QUESTION, answer="https://example.org/report")
    school.save()

    assert len(page(client, school.get_absolute_url()).select('a[href="https://example.org/report"]')) == 1


def test_search_and_my_list_show_the_base(client, settings, tmp_path):
    settings.DATA_DIR = tmp_path
    school = make_school(type="mainstream_with_base", base="both", needs=["ASD"])
    search.indexing.actions.rebuild()

    for soup in (page(client, q=school.name), page(client, "/local-offer/my-list/", ids=school.pk)):
        assert "Base for: autism" in text(soup.main)
        assert NOT_CHECKED not in text(soup.main)
