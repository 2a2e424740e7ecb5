import pytest

from cms.repairs.names import rename_default_terms
from localoffer.imports.term_mapping import Terms
from localoffer.models import Term

pytestmark = pytest.mark.django_db


def restore_release_1_term(code: str, name: str) -> Term:
    Term.objects.filter(code=code).update(name=name, aliases=[])
    Term.history.filter(code=code).update(name=name)
    return Term.objects.get(code=code)


@pytest.mark.parametrize(
    ("code", "old", "new"),
    [
        ("step_free", "Step-free way in", "Step-free access"),
        ("low_sensory_times", "Low sensory times", "Quiet times"),
        ("secure_site", "Secure site", "Fenced or gated"),
    ],
)
def test_default_term_is_renamed_and_still_found_by_its_old_name(code: str, old: str, new: str) -> None:
    restore_release_1_term(code, old)

    rename_default_terms()

    assert Term.objects.get(code=code).name == new
    assert Terms().find(old, ("access",)) == ("access", code)


def test_old_default_name_stays_if_an_editor_chose_it() -> None:
    term = restore_release_1_term("bus_near", "Near a bus stop")
    term.name = "Bus stop near"
    term.save()

    rename_default_terms()

    assert Term.objects.get(code="bus_near").name == "Bus stop near"
