"""Emails that tell a provider that their request arrived, and what the council decided."""

from collections.abc import Sequence
from datetime import date

from django.conf import settings
from django.urls import reverse

from localoffer.emails import notify
from localoffer.models import Claim, Patch, PatchRow, ProviderAccess, RowState, Service, Status
from localoffer.privacy.masking import get_text_masker
from localoffer.providers import editable_fields
from signpost.dates import format_date

SIGN_IN = "sign in here with this email address. You do not need a password."


def send_claim_receipt(claim: Claim, due_on: date) -> None:
    """Quote nothing that the sender typed, because they may have entered someone else's address."""
    request = "add a listing to" if claim.is_new else "manage a listing in"
    message = _join(
        f"Thank you. We have received your request to {request} the Local Offer.",
        f"We will email you our answer by {format_date(due_on)}. You do not need to do anything until then.",
        "If you have not heard by that date, need to correct something or did not send this request, contact us:",
    )
    notify(claim.email, "We have received your Local Offer request", message, "/contact/")


def send_claim_accepted(claim: Claim, service: Service, access: ProviderAccess, edited: Sequence[str]) -> None:
    """`edited` has the keys of the fields that the moderator changed."""
    subject = f"You can now manage {claim.name}"
    task = "To keep your listing up to date"
    if not claim.is_new:
        news = f"We have accepted your request to manage “{claim.name}” in the Local Offer."
    elif service.is_public:
        subject = f"{claim.name} is now in the Local Offer"
        news = f"We have published “{claim.name}”. Families can see it here:\n\n{_get_url(service)}"
    else:
        news = f"We have accepted your request to add “{claim.name}” to the Local Offer. Families cannot see it yet."
        task = "To finish your listing and send it to us"
    edits = " ".join(
        "We did not use your photo."
        if key == "photo"
        else f"We changed the {editable_fields.get_field(key).label.lower()}."
        for key in edited
    )
    message = _join(news, edits, _describe_access(access), claim.reason, f"{task}, {SIGN_IN}")
    notify(claim.email, subject, message, reverse("localoffer:providers"))


def _describe_access(access: ProviderAccess) -> str:
    if access.organization is None:
        return f"This gives you access to one listing: “{access.service}”."
    listings = access.provider.listings().filter(organization=access.organization).order_by("name")
    heading = f"This gives you access to all the listings of {access.organization}, including any added later:"
    return "\n".join([heading, *(f"- {listing.name}" for listing in listings)])


def send_claim_rejected(claim: Claim) -> None:
    name = claim.name
    verb = "list" if claim.is_new else "manage"
    if claim.service_id:  # a rejected claimant must not see confidential details
        name = get_text_masker(Service.objects.with_secrets().get(pk=claim.service_id))(name)
    message = _join(
        f"We could not accept your request to {verb} “{name}” in the Local Offer.",
        f"Reason: {claim.reason}",
        "You can apply again. If you have a question, contact us:",
    )
    notify(claim.email, f"Your request to {verb} {name}", message, "/contact/")


def send_changes_reviewed(patch: Patch) -> None:
    decided = patch.in_state(RowState.TAKEN, RowState.AMENDED, RowState.REFUSED)
    if patch.provider is None or not decided:
        return
    service = patch.service
    message = _join(
        f"We have reviewed your changes to “{service.name}” in the Local Offer.",
        *map(_describe_decision, decided),
        f"Families can see your listing here:\n\n{_get_url(service)}"
        if service.is_public
        else "Families cannot see your listing at the moment.",
        f"To make another change, {SIGN_IN}",
    )
    path = reverse("localoffer:provider-listing", args=[service.slug])
    notify(patch.provider.email, f"Your changes to {service.name}", message, path)


def _describe_decision(row: PatchRow) -> str:
    lines = [f"{editable_fields.get_row_heading(row)} - {row.get_state_display().lower()}"]
    if not (row.key == "status" and row.based_on == Status.INACTIVE):
        old, proposed, taken = (_format(row.key, value) for value in (row.based_on, row.proposed, row.taken))
        if row.state != RowState.TAKEN:
            lines.append(f"You asked for: {proposed}" if proposed else f"You asked to remove: {old}")
        if row.state != RowState.REFUSED:
            lines.append(f"Now: {taken}" if taken else f"Removed: {old}")
    return "\n".join([*lines, f"Reason: {row.reason}"] if row.reason else lines)


def _format(key: str, value: editable_fields.Value) -> str:
    is_confidential = isinstance(value, dict) and value.get("secret")
    return "a confidential address" if is_confidential else editable_fields.format_value(key, value)


def _get_url(service: Service) -> str:
    return f"{settings.SITE_URL}{service.get_absolute_url()}"


def _join(*paragraphs: str) -> str:
    return "\n\n".join(filter(None, paragraphs))
