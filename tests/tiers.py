"""Put each test in one of three tiers, by its kind. `tests/selection.py` adds the tier as a marker.

A test is in the `ci` tier unless something here says otherwise.
"""

# Each feature's ordinary use. A test here that is marked `slow`, or that needs the demo, is left to CI.
EVERYDAY = (
    # Whole jobs, the code's structure and the shared code.
    "tests/journeys/",
    "tests/architecture/",
    "tests/signpost/",
    "tests/test_tiers.py",
    "tests/compat/test_documented.py",
    # The site.
    "tests/cms/accounts/test_sign_in.py",
    "tests/cms/admin/test_menus.py",
    "tests/cms/alerts/",
    "tests/cms/appointments/",
    "tests/cms/bootstrap/test_branding.py",
    "tests/cms/launch/demo/test_dates.py",
    "tests/cms/translations/test_versions.py",
    "tests/cms/find/test_local_offer.py",
    "tests/cms/home/",
    "tests/cms/integrations/test_decision_search.py",
    "tests/cms/legal/",
    "tests/cms/links/test_references.py",
    "tests/cms/media/test_documents.py",
    "tests/cms/middleware/test_headers.py",
    "tests/cms/news/",
    "tests/cms/launch/onboarding/test_launch.py",
    "tests/cms/operations/backup/test_create.py",
    "tests/cms/operations/jobs/test_queue.py",
    "tests/cms/redirects/test_redirects.py",
    "tests/cms/launch/site_import/extraction/",
    "tests/cms/starter/test_files.py",
    "tests/cms/templating/",
    "tests/cms/weekly_email/",
    "tests/cms/word/test_import.py",
    "tests/cms/test_checks.py",
    "tests/cms/test_contact.py",
    "tests/cms/test_health.py",
    "tests/cms/test_page_content.py",
    "tests/cms/test_page_types.py",
    "tests/cms/test_poster.py",
    # Governance.
    "tests/governance/approvals/admin/test_actions.py",
    "tests/governance/overview/editions/admin/test_task_list.py",
    "tests/governance/overview/editions/admin/test_editor_drafts.py",
    "tests/governance/meetings/admin/test_next_steps.py",
    "tests/governance/meetings/admin/test_steps.py",
    "tests/governance/meetings/admin/test_views.py",
    "tests/governance/overview/brief/",
    "tests/governance/overview/test_menu.py",
    "tests/governance/overview/tracker/test_views.py",
    "tests/governance/approvals/test_advance.py",
    "tests/governance/audit/test_timeline.py",
    "tests/governance/bodies/test_appointments.py",
    "tests/governance/coproduction/consultations/test_consultations.py",
    "tests/governance/coproduction/test_answers.py",
    "tests/governance/coproduction/test_participation.py",
    "tests/governance/coproduction/test_public.py",
    "tests/governance/coproduction/test_record.py",
    "tests/governance/coproduction/test_sections.py",
    "tests/governance/scrutiny/test_corrections.py",
    "tests/governance/privacy/test_retention.py",
    "tests/governance/decisions/test_confirm.py",
    "tests/governance/decisions/test_record.py",
    "tests/governance/documents/test_snapshots.py",
    "tests/governance/documents/test_text_diff.py",
    "tests/governance/approvals/test_cover_report_changes.py",
    "tests/governance/evidence/test_changes.py",
    "tests/governance/evidence/test_evidence.py",
    "tests/governance/evidence/test_next_edition.py",
    "tests/governance/evidence/test_snapshot.py",
    "tests/governance/documents/test_exports.py",
    "tests/governance/meetings/forward_plan/test_actions.py",
    "tests/governance/meetings/forward_plan/test_selectors.py",
    "tests/governance/overview/handover/",
    "tests/governance/meetings/imports/test_meetings.py",
    "tests/governance/indicators/test_forecasts.py",
    "tests/governance/indicators/test_import.py",
    "tests/governance/core/ledger/test_chain.py",
    "tests/governance/meetings/test_attendance.py",
    "tests/governance/meetings/test_details.py",
    "tests/governance/meetings/minutes/test_previous_minutes.py",
    "tests/governance/meetings/minutes/test_queries.py",
    "tests/governance/meetings/minutes/test_record.py",
    "tests/governance/meetings/minutes/test_resolutions.py",
    "tests/governance/meetings/minutes/test_standing_items.py",
    "tests/governance/meetings/minutes/test_word_import.py",
    "tests/governance/plan/outturn/test_outturn.py",
    "tests/governance/meetings/packs/test_pdf.py",
    "tests/governance/plan/test_carry_over.py",
    "tests/governance/plan/test_draft_plan.py",
    "tests/governance/plan/test_strategy.py",
    "tests/governance/approvals/prior_approvals/test_actions.py",
    "tests/governance/decisions/public/test_csv.py",
    "tests/governance/decisions/public/test_decision_page.py",
    "tests/governance/decisions/public/test_embargo.py",
    "tests/governance/ui/public/test_small_counts.py",
    "tests/governance/privacy/redaction/test_actions.py",
    "tests/governance/reports/test_outlines.py",
    "tests/governance/plan/risks/test_register.py",
    "tests/governance/plan/rounds/test_rounds.py",
    "tests/governance/rules/",
    "tests/governance/scrutiny/test_earlier_business.py",
    "tests/governance/scrutiny/test_questions.py",
    "tests/governance/test_states.py",
    # The Local Offer.
    "tests/localoffer/listings/admin/test_listing_form.py",
    "tests/localoffer/schedules/admin/test_sessions.py",
    "tests/localoffer/waiting_times/test_admin.py",
    "tests/localoffer/calendars/test_following.py",
    "tests/localoffer/coverage/",
    "tests/localoffer/feedback/test_safeguarding.py",
    "tests/localoffer/guides/test_views.py",
    "tests/localoffer/imports/test_tables.py",
    "tests/localoffer/imports/values/",
    "tests/localoffer/lib/",
    "tests/localoffer/cards/test_pages.py",
    "tests/localoffer/listings/test_cards.py",
    "tests/localoffer/maps/",
    "tests/localoffer/oruk/test_api.py",
    "tests/localoffer/places_to_go/",
    "tests/localoffer/print_packs/",
    "tests/localoffer/privacy/test_masked_locations.py",
    "tests/localoffer/providers/test_access_questions.py",
    "tests/localoffer/providers/test_proposals.py",
    "tests/localoffer/reports/test_short_breaks.py",
    "tests/localoffer/reviews/test_confirm.py",
    "tests/localoffer/schedules/test_descriptions.py",
    "tests/localoffer/schedules/test_occurrences.py",
    "tests/localoffer/schedules/test_school_calendar.py",
    "tests/localoffer/schedules/test_yearly_limits.py",
    "tests/localoffer/schools/test_finder.py",
    "tests/localoffer/search/test_answers.py",
    "tests/localoffer/search/test_controls.py",
    "tests/localoffer/search/test_filter_form.py",
    "tests/localoffer/search/test_result_card.py",
    "tests/localoffer/search/test_unlisted.py",
    "tests/localoffer/shortlist/test_on_the_day.py",
    "tests/localoffer/shortlist/test_views.py",
    "tests/localoffer/suggestions/test_suggester.py",
    "tests/localoffer/taxonomy/",
    "tests/localoffer/topics/test_pages.py",
    "tests/localoffer/overview/",
    "tests/localoffer/ui/",
    "tests/localoffer/usage/",
    "tests/localoffer/waiting_times/",
    "tests/localoffer/webhooks/",
    "tests/localoffer/whats_on/test_days.py",
    "tests/localoffer/whats_on/test_old_links.py",
    "tests/localoffer/whats_on/test_views.py",
    "tests/localoffer/when/test_reader.py",
    # Search.
    "tests/search/backends/test_contract.py",
    "tests/search/crisis/test_assessment.py",
    "tests/search/indexing/test_actions.py",
    "tests/search/languages/test_detection.py",
    "tests/search/lexicon/",
    "tests/search/lib/",
    "tests/search/parser/",
    "tests/search/pipeline/test_soft_filters.py",
    "tests/search/pipeline/test_urgent_results.py",
    "tests/search/semantic/test_embeddings.py",
    "tests/search/synonyms/test_defaults.py",
    "tests/search/unmet_needs/",
    "tests/search/test_ranking.py",
    "tests/training/test_word_vectors.py",
)
# The main journeys in a browser, and the privacy and sign-in rules that only a browser can show.
CI_IN_A_BROWSER = (
    "tests/browser/editors/test_admin.py",
    "tests/browser/editors/test_form_guard.py",
    "tests/browser/editors/test_single_sign_on.py",
    "tests/browser/families/",
    "tests/browser/officers/test_approval.py",
    "tests/browser/officers/test_brief.py",
    "tests/browser/providers/test_changes.py",
    "tests/browser/test_layout.py",
    "tests/browser/test_video_block.py",
)
# Migrations, the ledger and backups.
CI_ON_POSTGRESQL = (
    "tests/cms/integrations/test_erasure_properties.py",
    "tests/cms/operations/backup/",
    "tests/cms/test_block_migration.py",
    "tests/compat/test_upgrade.py",
    "tests/governance/core/ledger/",
    "tests/governance/test_migrations.py",
)
CI_ON_A_CLUSTER = ("tests/search/backends/test_contract.py",)
# Crawls of the whole admin. Each takes minutes, and CI must finish in 50.
ADMIN_CRAWLS = ("tests/cms/admin/test_dead_ends.py", "tests/cms/test_every_edit_screen.py")


def get_tier(path, *, markers, fixtures, vendor):
    """Return "everyday", "ci" or "release"."""
    if "evaluation" in markers or "middle_release" in markers or path.startswith("tests/stress/"):
        return "release"
    if path.startswith(ADMIN_CRAWLS):
        return "release"
    if path.startswith("tests/browser/"):
        return _ci_if_listed(path, CI_IN_A_BROWSER)
    if "cluster" in markers:
        return _ci_if_listed(path, CI_ON_A_CLUSTER)
    if vendor == "postgresql":
        if "sweep" in markers or "older_release" in markers:
            return "release"
        return _ci_if_listed(path, CI_ON_POSTGRESQL)
    if "sweep" in markers and "older_release" in markers:
        return "release"
    if "slow" in markers or "demonstration_template" in fixtures:
        return "ci"
    return "everyday" if path.startswith(EVERYDAY) else "ci"


def _ci_if_listed(path, listed):
    return "ci" if path.startswith(listed) else "release"
