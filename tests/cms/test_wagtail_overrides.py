"""The views and templates of Wagtail's that ours replace. If Wagtail moved one, ours would silently go unused."""

from pathlib import Path

import pytest
import wagtail
from django.template import engines
from django.urls import get_resolver, reverse
from django.urls.resolvers import URLResolver

from tests.databases import ROOT

# Each URL's name and arguments, under the reason for replacing its view.
VIEWS = [
    # They would skip the second factor.
    ("wagtailadmin_login", []),
    ("wagtailadmin_password_reset", []),
    ("wagtailcore_login", []),
    # They name private files and drafts.
    ("wagtailadmin_reports:site_history", []),
    ("wagtailadmin_reports:site_history_results", []),
    ("wagtailadmin_reports:workflow", []),
    ("wagtailadmin_reports:workflow_results", []),
    ("wagtailadmin_reports:workflow_tasks", []),
    ("wagtailadmin_reports:workflow_tasks_results", []),
    # Guides has the review dates.
    ("wagtailadmin_reports:aging_pages", []),
    ("wagtailadmin_reports:aging_pages_results", []),
    # They link to screens that the user cannot open.
    ("wagtailredirects:index", []),
    ("wagtailredirects:index_results", []),
    # They have no setting for their form.
    ("wagtailredirects:add", []),
    ("wagtailredirects:edit", [1]),
    ("wagtailredirects:start_import", []),
    ("wagtailadmin_collections:edit", [1]),
    ("wagtailadmin_workflows:edit", [1]),
    ("wagtailadmin_workflows:edit_task", [1]),
    ("wagtailsites:edit", [1]),
    ("wagtaillocales:edit", [1]),
    # Selecting all ignores the list's filters.
    ("wagtail_bulk_action", ["wagtailcore", "page", "delete"]),
    # It keeps a photo's location.
    ("wagtailimages:preview", [1, "original"]),
    # It decodes a profile picture unchecked, and hides its errors.
    ("wagtailadmin_account", []),
    # Only some pages can be translated.
    ("simple_translation:submit_page_translation", [1]),
    # It refuses a link that has the file's old name.
    ("wagtaildocs_serve", [1, "plan.pdf"]),
]
TEMPLATES = {
    # Branding and the home page.
    "wagtailadmin/admin_base.html",
    "wagtailadmin/base.html",
    "wagtailadmin/home.html",
    # Yes or No, where Wagtail has an icon named True or False.
    "wagtailadmin/tables/boolean_cell.html",
    # Emails.
    "wagtailadmin/notifications/task_state_submitted.txt",
    "wagtailadmin/notifications/updated_comments.txt",
    "wagtailadmin/notifications/updated_comments_subject.txt",
    # Warnings about links to a page.
    "wagtailadmin/pages/bulk_actions/confirm_bulk_unpublish.html",
    "wagtailadmin/shared/usage_summary.html",
    # A group's form.
    "wagtailusers/groups/edit.html",
    # Inline scripts.
    "wagtailadmin/panels/inline_panel.html",
    "wagtailadmin/panels/multiple_chooser_panel.html",
    "wagtailadmin/widgets/date_input.html",
    "wagtailadmin/widgets/datetime_input.html",
    "wagtailadmin/widgets/time_input.html",
}


def iter_patterns(resolver, path):
    """Yield every URL pattern that matches the path, in the order that Django tries them."""
    for pattern in resolver.url_patterns:
        match = pattern.pattern.match(path)
        if match and isinstance(pattern, URLResolver):
            yield from iter_patterns(pattern, match[0])
        elif match and pattern.name != "wagtail_serve":
            yield pattern


@pytest.mark.parametrize(("name", "arguments"), VIEWS)
def test_our_view_comes_before_wagtails(name, arguments):
    path = reverse(name, args=arguments).removeprefix("/")

    later_patterns = list(iter_patterns(get_resolver(), path))[1:]

    assert name.rpartition(":")[2] in [pattern.name for pattern in later_patterns]


def list_templates(folders):
    return {path.relative_to(folder).as_posix() for folder in folders for path in folder.rglob("*.*")}


def test_these_are_the_templates_that_replace_wagtails():
    folders = [Path(folder) for folder in engines["django"].template_dirs]
    theirs = [folder for folder in folders if folder.is_relative_to(Path(wagtail.__file__).parent)]
    ours = [folder for folder in folders if folder.is_relative_to(ROOT) and "site-packages" not in folder.parts]

    assert list_templates(ours) & list_templates(theirs) == TEMPLATES


def list_admin_replacements():
    urls = [reverse(name, args=arguments) for name, arguments in VIEWS]
    return [url for url in urls if url.startswith("/admin/")]


def test_a_browser_may_store_no_admin_response(admin_client):
    wagtails_own = reverse("wagtailadmin_home")
    not_found = "/admin/missing/"
    urls = [*list_admin_replacements(), wagtails_own, not_found]

    stored = [url for url in urls if "no-store" not in admin_client.get(url).get("Cache-Control", "")]

    assert stored == []


@pytest.mark.django_db
def test_a_replacement_admin_view_sends_a_visitor_to_sign_in(client):
    sign_in_urls = (reverse("wagtailadmin_login"), reverse("account_login"), reverse("account_reset_password"))

    for url in list_admin_replacements():
        assert client.get(url).get("Location", "").startswith(sign_in_urls), url
