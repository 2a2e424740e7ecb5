"""Give default terms their current names."""

from localoffer.bootstrap import read_csv
from localoffer.models import Term
from localoffer.models.taxonomy import FORMER_NAMES


def rename_default_terms() -> None:
    names = {(row["vocabulary"], row["code"]): row["name"] for row in read_csv("vocabularies.csv")}
    for (vocabulary, code), former_name in FORMER_NAMES.items():
        for term in Term.everything.filter(vocabulary__code=vocabulary, code=code, name=former_name):
            _rename(term, names[vocabulary, code])


def _rename(term: Term, name: str) -> None:
    """Keep a name that an editor has chosen. Otherwise the old name becomes an alias."""
    is_edited = term.plain_name or term.merged_into_id or term.history.exclude(name=term.name).exists()
    if is_edited or Term.objects.filter(vocabulary=term.vocabulary, name__iexact=name).exists():
        return
    term.aliases = list(dict.fromkeys([*term.aliases, term.name]))
    term.name = name
    term.save()
