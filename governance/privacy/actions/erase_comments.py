"""Erase chosen comments from the page editor. They are working notes, not the record, so one officer is enough."""

from collections.abc import Collection

from django.db import transaction
from wagtail.log_actions import log
from wagtail.models import Page

from governance.core.ledger import chain
from governance.exceptions import raise_if_errors
from governance.models import Edition, Person
from governance.privacy import page_comments
from governance.privacy.actions.erase import validate_officer
from governance.privacy.erasure import blockers as erasure_blockers
from governance.privacy.erasure.stored_text import clean_up_after_commit
from governance.privacy.hiding.columns import ERASED
from signpost.errors import ErrorDetail

ERASE_LOG_ACTION = "governance.erase_comments"


def erase_comments(*, page_id: int, keys: Collection[str], by: Person) -> int:
    """Erase the comments with these keys and return how many texts were erased. The page may have been deleted."""
    with chain.write_transaction():
        raise_if_errors(validate_comment_erasure(page_id=page_id, by=by))
        texts = {comment.text for comment in page_comments.find_comments([page_id]) if comment.key in keys}
        if not texts:
            raise_if_errors([ErrorDetail("Select the comments to erase.", code="nothing_selected")])
        page_comments.rewrite_comments(page_id, lambda text: ERASED if text in texts else text)
        log(instance=Page.objects.filter(pk=page_id).first() or by, action=ERASE_LOG_ACTION, user=by.user)
        transaction.on_commit(lambda: clean_up_after_commit(set()))
        return len(texts)


def validate_comment_erasure(*, page_id: int, by: Person) -> list[str]:
    holds = erasure_blockers.holds_on(list(Edition._base_manager.filter(page=page_id)))
    return validate_officer(by) or [error for _, error in holds]
