"""Give default terms and scheduled jobs their current names."""

from cms.models import JobRun
from localoffer.bootstrap import read_csv
from localoffer.models import Term
from localoffer.models.taxonomy import FORMER_NAMES

_NEW_NAMES = {
    "chase_safeguarding": "send_safeguarding_reminders",
    "look_after_listings": "maintain_listings",
    "share_changes": "send_webhooks",
}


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


def rename_jobs() -> None:
    """Keep the due times and last results that release 2 stored under other names."""
    for old, new in _NEW_NAMES.items():
        if not JobRun.objects.filter(name=new).exists():
            JobRun.objects.filter(name=old).update(name=new)
