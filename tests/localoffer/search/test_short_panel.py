"""An alarm that only the classifiers raise gets a short panel, and keeps its results."""

import pytest

from search.backends import engine
from search.crisis.assessment import assess
from search.crisis.classifiers import long_text, theme_classifier
from search.documents import SearchDocument
from tests.localoffer.support.council import page, titles

pytestmark = pytest.mark.usefixtures("council")

FALSE_ALARM = "daughter has seizures at night"


def test_the_short_panel_keeps_the_numbers_and_the_results(client):
    engine().put("test", [SearchDocument("advice", "service", "/advice/", "Night seizures advice")])

    soup = page(client, q=FALSE_ALARM)

    links = [link["href"] for link in soup.select(".urgent--short a")]
    assert links[0] == "tel:999"
    assert [link for link in links[1:] if link.startswith("tel:")]
    assert links[-1] == "/help-now/"
    assert not soup.select(".urgent__who")
    assert titles(soup)[0] == "Night seizures advice"


def test_forms_still_treat_it_as_an_emergency():
    assert assess(FALSE_ALARM).is_emergency


@pytest.mark.parametrize(
    "query",
    [
        "I want to die",
        "she is on the bridge and wont come down",
        "my son hits me and i cant cope any more",
        "my son is missing",
    ],
)
def test_any_other_sign_keeps_the_full_panel(client, query):
    assert page(client, q=query).select(".urgent--summary:not(.urgent--short)")


@pytest.mark.parametrize(("module", "name"), [(long_text, "score_levels"), (theme_classifier, "score")])
def test_a_failed_check_keeps_the_full_panel(client, monkeypatch, module, name):
    def fail(*args):
        raise RuntimeError

    monkeypatch.setattr(module, name, fail)

    assert page(client, q=FALSE_ALARM).select(".urgent--summary:not(.urgent--short)")
