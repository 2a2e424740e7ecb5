"""The filtered table as an Excel sheet."""

from django.utils import timezone

from governance.core.redaction.permissions import rights_of
from governance.models import PlanYear
from governance.models.hiding.reader import as_the_public
from governance.plan import selectors
from governance.plan.admin.table.rows import ActionRow, load_rows
from governance.plan.exports import plan_workbook
from signpost.exports.to_xlsx import Cell, Row, Worksheet

COLUMNS = {
    "Ref": 9,
    "Priority": 24,
    "Action": 36,
    "Responsible post or team": 22,
    "Responsible organisation": 20,
    "Due date": 19,
    "Timescale": 18,
    "Late": 11,
    "Status": 17,
    "Latest update": 50,
    "Updated": 19,
    "Next update": 19,
    "Owner (sends updates)": 22,
}


def export_rows(year: PlanYear, shown: list[ActionRow]) -> tuple[str, bytes]:
    """Return the file's name and content. Files are forwarded, so the rows are reloaded with the public's redactions."""
    # The public redactor leaves people alone, so take a redacted member's notice from the rights of an outsider.
    notices = rights_of(frozenset()).wholly
    with as_the_public():
        year = PlanYear.objects.get(pk=year.pk)
        public = {row.action.pk: row for row in load_rows(year, selectors.priorities_with_latest_progress(year))}
        cells = [_list_cells(public[row.action.pk], notices) for row in shown if row.action.pk in public]
        subtitle = plan_workbook.describe_position(year)
        if len(cells) < len(public):
            subtitle += f" Filtered to {len(cells)} of {len(public)} actions."
        sheet = Worksheet("Actions", COLUMNS, cells, "No actions match.")
        name, content = plan_workbook.build_file(str(year), subtitle, [sheet])
    return name.replace(".xlsx", f"-actions-{timezone.localdate()}.xlsx"), content


def _list_cells(row: ActionRow, notices: dict[str, str]) -> Row:
    action = row.action
    progress = row.progress
    update = progress.latest_update
    return [
        action.reference,
        str(action.priority),
        action.title,
        action.owner_title,
        action.organisation,
        None if progress.is_ongoing else progress.due_on,
        progress.due_text if progress.due.due_period else "",
        "Yes" if progress.is_late else "No",
        Cell(row.status_label, plan_workbook.get_status_fill(row.status)),
        update.text if update else progress.earlier_note,
        update.dated if update else None,
        row.reporting_label,
        notices.get(f"person:{action.owner_id}", row.owner_name),
    ]
