"""Redaction works on model instances, so `values()` and `values_list()` return the stored text.

This reads the source, so it goes by column names. It takes a bare `rows.values()` for a dictionary's.
"""

import ast
import re

import pytest

from governance.models.redaction.kinds import KINDS
from tests.databases import ROOT

TEXT_COLUMNS = {"canonical"}
for kind in KINDS.values():
    TEXT_COLUMNS.update(kind.public, kind.never_public, kind.computed)

QUERYSET = re.compile(r"\.(objects|_base_manager|(all|filter|exclude|order_by|select_related)\(.*\))$")
# Redaction and erasure work on the stored text.
EXEMPT_FOLDERS = ("governance/models/redaction/", "governance/data_protection/")
# The functions that have been checked, by the reason that they are safe.
CHECKED = {
    "reads no governance text": (
        "cms/accounts/audit.py:describe_roles",
        "cms/accounts/monitoring.py:load",
        "cms/accounts/monitoring.py:report_new_account",
        "cms/integrations/personal_data/actions.py:_replace_slugs",
        "cms/integrations/personal_data/contacts.py:_iter_versions",
        "cms/integrations/personal_data/contacts.py:find_own_details",
        "cms/integrations/personal_data/copies.py:find_copies",
        "cms/integrations/personal_data/website/records.py:iter_stored_texts",
        "cms/operations/status/report.py:_describe_index",
        "cms/repairs/safety_advice.py:_request_page_check",
        "governance/admin/dashboard/base.py:collect_tasks",
        "governance/admin/evidence/forms.py:configure",
        "governance/audit/integrity.py:_latest_history_rows",
        "governance/documents/actions/snapshots.py:_get_editor_ids",
        "governance/documents/attachments.py:get_ids_on",
        "governance/documents/pages.py:_pinned_value",
        "governance/indicators/selectors.py:iter_public_readings",
        "governance/ledger/visibility.py:_compile_access_queries",
        "governance/public/presenters/decision_list.py:_choices",
        "governance/redaction/permissions.py:_select_private_rows",
    ),
    "reads names that cannot be redacted": (
        "cms/integrations/council_area.py:_get_area_name",
        "governance/indicators/areas.py:get_council",
        "governance/decisions/shortfalls.py:find_missing_implications",
        "governance/redaction/permissions.py:_bodies",
    ),
    "compares, counts or records the text without showing it": (
        "cms/accounts/post_holders/selectors.py:find_matches",
        "governance/decisions/correction_notes.py:describe_action",
        "governance/decisions/correction_notes.py:describe_meeting",
        "governance/audit/attendance_history.py:add_headcount_changes",
        "governance/documents/actions/editions.py:_get_available_slug",
        "governance/ledger/chain.py:_latest_payloads",
        "governance/ledger/serializers.py:_select_values",
        "governance/ledger/serializers.py:serialize_rows",
        "governance/meetings/actions/papers.py:_validate_not_already_decided",
        "governance/meetings/actions/unfinished_business.py:outstanding_items",
        "governance/meetings/work_programme.py:previous_items",
        "governance/plan/actions/content.py:next_action_number",
        "governance/redaction/actions.py:on_other_agendas",
        "governance/redaction/permissions.py:kept_back",
    ),
    "is redacted by its caller, or shown only in the subject access search": (
        "cms/integrations/kept_files/selectors.py:get_text",
    ),
    "applies redactions itself": (
        "governance/audit/descriptions.py:_load_payloads",
        "governance/decisions/confirmation_summary.py:_get_correction_reason",
        "governance/models/decisions/decision.py:made_private",
    ),
}


def may_read_text(node):
    if not isinstance(node, ast.Call) or getattr(node.func, "attr", "") not in ("values", "values_list"):
        return False
    columns = node.args + [keyword.value for keyword in node.keywords if keyword.arg not in ("flat", "named")]
    if not columns:
        return node.func.attr == "values_list" or bool(QUERYSET.search(ast.unparse(node.func.value)))
    for column in columns:
        if not isinstance(column, ast.Constant) or column.value.rpartition("__")[2] in TEXT_COLUMNS:
            return True
    return False


def find_reads(node, function="module"):
    if isinstance(node, ast.FunctionDef):
        function = node.name
    if may_read_text(node):
        yield function
    for child in ast.iter_child_nodes(node):
        yield from find_reads(child, function)


def test_every_read_that_skips_redaction_has_been_checked():
    found = set()
    for path in (*ROOT.glob("governance/**/*.py"), *ROOT.glob("cms/**/*.py")):
        name = path.relative_to(ROOT).as_posix()
        source = path.read_text()
        if "/migrations/" in name or name.startswith(EXEMPT_FOLDERS):
            continue
        if ".values" in source and "governance" in name + source:
            found.update(f"{name}:{function}" for function in find_reads(ast.parse(source)))

    assert found == set().union(*CHECKED.values()), "Read the text from model instances, or update CHECKED."


@pytest.mark.parametrize(
    ("source", "is_found"),
    [
        ("papers.values_list('title', flat=True)", True),
        ("items.values('pk', 'decision__wording')", True),
        ("items.values(label=F('title'))", True),
        ("items.values_list(*columns)", True),
        ("Paper.objects.filter(pk=1).values()", True),
        ("papers.values_list('pk', flat=True)", False),
        ("counts.values()", False),
    ],
)
def test_unsafe_reads_are_recognised(source, is_found):
    assert any(find_reads(ast.parse(source))) == is_found
