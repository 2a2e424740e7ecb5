from collections.abc import Callable

from cms.links.actions import index_links
from cms.repairs import (
    crisis_contacts,
    easy_reads,
    erasures,
    facilities,
    indicators,
    legal_pages,
    names,
    night_hours,
    prices,
    review_dates,
    safety_advice,
    session_details,
    session_prices,
    strategy_priorities,
    synonyms,
    time_labels,
)
from governance.coproduction.consultations.signal_handlers import revoke_stopped_links
from localoffer.reviews.actions.flag import flag_date_conflicts

# In order. Each changes nothing on a new site, or when it is run again.
_REPAIRS: tuple[Callable[[], object], ...] = (
    legal_pages.update_unedited_pages,
    names.rename_default_terms,
    session_details.convert_session_notes,
    prices.move_stated_prices,
    session_prices.store_prices_once,
    night_hours.queue_misread_hours,
    time_labels.reword_hours,
    facilities.withdraw_guessed_facilities,
    flag_date_conflicts,
    crisis_contacts.add_themed_contacts,
    synonyms.add_translations,
    synonyms.upgrade_synonyms,
    synonyms.set_aside_unpublished_changes,
    review_dates.set_missing_review_dates,  # before the safety advice, which changes the date of publication
    safety_advice.correct_safety_advice,
    easy_reads.link_to_editions,
    index_links,
    erasures.request_missed_versions,
    revoke_stopped_links,  # release 3 left them to work again once their redaction was lifted
    indicators.set_default_questions,
    indicators.stop_judging_appeals,
    indicators.mark_provisional_figures,
    names.rename_jobs,
    strategy_priorities.store_guessed_priorities,
)


def repair_old_data() -> None:
    for repair in _REPAIRS:
        repair()
