"""Hide the names that a withheld file goes by: its paper's title and its file name."""

from django.apps import apps
from django.db.models import F, Q, QuerySet

from governance.models.hiding.related_rows import by_kind

# The part of a paper that is withheld when its file is taken down.
FILE_PART = "file"


def with_file_names(parts: dict[str, dict[str, str]]) -> dict[str, dict[str, str]]:
    """Return the notices by subject and field, extended to the names of withheld files.

    Do not search other rows for these names. The agenda item and a corrected paper often have the same ones.
    """
    extended = {subject: dict(notices) for subject, notices in parts.items()}
    for notices in extended.values():
        if FILE_PART in notices:
            notices.setdefault("", notices[FILE_PART])

    owners = _find_files(by_kind(parts))
    for file, owner in owners.items():
        notice = next(iter(parts[owner].values()))
        extended.setdefault(file, {}).setdefault("name", notice)

    papers = apps.get_model("governance", "Paper")._base_manager
    titled_by_file: dict[str, QuerySet] = {
        "paper": papers.filter(Q(title=F("file__name")) | Q(file__appendices__isnull=False)),
        "appendix": apps.get_model("governance", "Appendix")._base_manager.all(),
    }
    file_ids = by_kind(owners).get("keptfile", ())
    for kind, rows in titled_by_file.items():
        for pk, file_id in rows.filter(file__in=file_ids).values_list("pk", "file"):
            notice = extended[f"keptfile:{file_id}"]["name"]
            extended.setdefault(f"{kind}:{pk}", {"title": notice})
    return extended


def _find_files(ids: dict[str, list[int]]) -> dict[str, str]:
    """Map the subject of each file of these papers, appendices, responses and snapshots to its owner's subject."""
    uploads = apps.get_model("governance", "KeptFile")._base_manager
    attachments = apps.get_model("governance", "PinnedFile")._base_manager
    owners = {}

    # Match by content, because each attempt to upload a file is recorded.
    for kind, path in (("appendix", "appendices"), ("paper", "papers")):
        by_hash = dict(uploads.filter(**{f"{path}__in": ids.get(kind, ())}).values_list("sha256", path))
        for pk, sha256 in uploads.filter(sha256__in=by_hash).values_list("pk", "sha256"):
            owners[f"keptfile:{pk}"] = f"{kind}:{by_hash[sha256]}"

    of_responses = uploads.filter(responses__meeting_action__in=ids.get("meetingaction", ()))
    for pk, action in of_responses.values_list("pk", "responses__meeting_action"):
        owners[f"keptfile:{pk}"] = f"meetingaction:{action}"

    for pk, pin in attachments.filter(pin__in=ids.get("pin", ())).values_list("pk", "pin"):
        owners[f"pinnedfile:{pk}"] = f"pin:{pin}"
    return owners
