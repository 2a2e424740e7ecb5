"""Browser actions that find menus, buttons and fields by their labels."""

import re

import docx
from pypdf import PdfReader

from tests.browser.support.navigation import follow


def menu(page, path):
    """Open an admin menu entry, such as “Governance > Meetings”. Look under More if the role's sidebar lacks it."""
    *parents, entry = path.split(" > ")
    sidebar = page.locator("#wagtail-sidebar")
    sidebar.get_by_role("link", name="Help", exact=True).wait_for()
    link = sidebar.get_by_role("link", name=entry, exact=True, include_hidden=True)
    if not link.count():
        index_page = parents[0] if parents and parents[0] in ("Reports", "Settings") else "More"
        follow(sidebar.get_by_role("link", name=index_page, exact=True))
        follow(control(page, entry))
        return
    if not link.is_visible():
        sidebar.get_by_role("button", name=parents[0], exact=True).click()
    follow(link)


def open_tab(page, name):
    """Open a tab of a draft's page, or a step of a meeting's."""
    follow(page.locator("a.w-tabs__tab", has_text=name))


def control(scope, name):
    """Return the first button or link with this name, in a page's main content or in a part of it."""
    area = scope.locator("main") if hasattr(scope, "goto") else scope
    # A breadcrumb often has the same name as the form's button.
    links = area.get_by_role("link", name=name, exact=True).and_(area.locator("a:not(.w-breadcrumbs a)"))
    return area.get_by_role("button", name=name, exact=True).or_(links).first


def select(scope, name):
    """Select a button or link, and wait for the next page."""
    follow(control(scope, name))


def save(scope, name):
    """Select a form's button, and check that the form was accepted."""
    page = control(scope, name).page
    select(scope, name)
    errors = page.locator(".messages .error, .error-message, .govuk-error-summary").filter(visible=True)
    assert not errors.all_inner_texts(), errors.all_inner_texts()


def fill(scope, values):
    """Fill in fields by their labels. A value is text, an option's label, a file's path, or True to tick."""
    for label, value in values.items():
        pattern = re.compile(rf"^\s*{re.escape(label)}[\s*:]*(\(optional\))?\s*$".replace("/", r"\/"))
        field = scope.get_by_label(pattern).and_(scope.locator("input, select, textarea")).first
        if isinstance(value, bool):
            field.set_checked(value)
        elif not isinstance(value, str):
            field.set_input_files(value)
        elif field.evaluate("field => field.tagName") == "SELECT":
            field.select_option(label=value)
        else:
            field.fill(value)


def read(page):
    """Return the page's main text, with single spaces."""
    return " ".join(page.inner_text("main").split())


def read_file(path):
    """Return the text of a PDF or Word file, and a PDF's links, with single spaces."""
    if path.suffix == ".pdf":
        pages = PdfReader(path).pages
        parts = [page.extract_text() for page in pages]
        annotations = [each.get_object() for page in pages for each in page.annotations or ()]
        parts += [each["/A"].get("/URI", "") for each in annotations if "/A" in each]
    else:
        parts = [paragraph.text for paragraph in docx.Document(path).element.xpath("//w:p")]
    return " ".join(" ".join(parts).split())
