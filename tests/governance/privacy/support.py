"""Add, withhold and erase personal data."""

from wagtail.models import Comment, CommentReply

from governance.core.ledger.serializers import subject_of
from governance.core.redaction import actions as redaction_actions
from governance.models import ErasureRequest, Withholding
from governance.privacy.actions import erase
from governance.privacy.erasure import plan

ERASURE_DETAILS = {"basis": ErasureRequest.Basis.PERSON, "reason": "The family asked in writing."}
COMMENT_TEXT = "Ask Nia Nurse about this."
RECTIFICATION_NOTE = "Sam Jones was not there. It was Sam Johnson."


def withhold(row, by, part=""):
    return redaction_actions.withhold(subject=row, part=part, ground=Withholding.Ground.PERSONAL, by=by)


def list_mention_keys(person, *, only_in=None):
    mentions = plan.find_person_mentions(person)
    return [mention.key for mention in mentions if only_in is None or mention.record.key == subject_of(only_in)]


def erase_row(row, monitoring, protection, **overrides):
    """Tick every mention of a person's name, unless `mentions` is given."""
    details = ERASURE_DETAILS | {"mentions": list_mention_keys(row)} | overrides
    request = erase.request_erasure(subject=row, by=protection, **details)
    return erase.approve_erasure(request=request, by=monitoring)


def add_comment_thread(page, person, text=COMMENT_TEXT):
    """Save a comment and a reply with their revision and log entries, as the editor does."""
    reply = CommentReply(user=person.user, text=f"Yes. {text}")
    comment = Comment(user=person.user, text=text, contentpath="title", position="[1]", replies=[reply])
    page.wagtail_admin_comments.add(comment)
    revision = page.save_revision(user=person.user)
    for each in (comment, reply):
        each.log_create(page_revision=revision, user=person.user)
    return comment
