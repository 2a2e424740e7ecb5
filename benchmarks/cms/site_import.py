"""Measure `import_site --publish` on a saved website, and on one a tenth of its size.

    python -m benchmarks.site_import [pages]

Each page has a menu of 100 links, about 500 words, a table, an accordion and links to three other pages. Every fifth
links to its own PDF and every tenth has a photo. Signpost's start-up is not timed.
"""

import random
from pathlib import Path

from PIL import Image

from benchmarks.support.arguments import read_size
from benchmarks.support.empty_site import empty_site
from benchmarks.support.growth import Costs, check_growth, get_sizes
from benchmarks.support.jobs import measure_command, run_in_new_process, run_on_site

PAGES = 500
SECTION_SIZE = 25
VOCABULARY = "children families support schools health plan review early needs the and will with for local"

_random = random.Random(1)


def make_words(count: int) -> str:
    return " ".join(_random.choices(VOCABULARY.split(), k=count)).capitalize()


def get_path(number: int) -> str:
    section, place = divmod(number, SECTION_SIZE)
    name = f"page-{number}" if place else "index"
    return f"send/section-{section}/{name}.html"


def write_content(folder: Path, number: int, pages: int) -> str:
    """Return a page's content, and write the files that it uses."""
    from weasyprint import HTML  # not at the top, where it would add to the memory measured

    parts = [f"<h1>{make_words(3)} {number}</h1>"]
    for _ in range(3):
        link = f'<a href="/{get_path(_random.randrange(pages))}">{make_words(3)}</a>'
        parts.append(f"<h2>{make_words(4)}</h2><p>{make_words(20)}.</p><p>{make_words(100)}. {link}</p>")
    rows = "".join(f"<tr><td>{make_words(3)}</td><td>{make_words(5)}</td></tr>" for _ in range(5))
    parts.append(f"<table><tr><th>Step</th><th>Detail</th></tr>{rows}</table>")
    for _ in range(2):
        parts.append(f"<details><summary>{make_words(4)}</summary><p>{make_words(40)}.</p></details>")
    if number % 5 == 0:
        HTML(string=f"<p>{make_words(300)}</p>").write_pdf(folder / f"policy-{number}.pdf")
        parts.append(f'<p><a href="/policy-{number}.pdf">Policy {number}</a></p>')
    if number % 10 == 0:
        photo = Image.frombytes("RGB", (300, 200), _random.randbytes(180_000))
        photo.resize((1200, 800)).save(folder / f"photo-{number}.jpg")
        parts.append(f'<img src="/photo-{number}.jpg" alt="{make_words(4)}">')
    return "".join(parts)


def write_site(folder: Path, pages: int) -> None:
    menu = "".join(f'<li><a href="/service-{number}/">{make_words(2)}</a></li>' for number in range(100))
    for number in range(pages):
        path = folder / get_path(number)
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(
            f'<!DOCTYPE html><html><head><link rel="canonical" href="https://www.example.org/{get_path(number)}">'
            f"</head><body><nav><ul>{menu}</ul></nav><main>{write_content(folder, number, pages)}</main>"
            "<footer>Example Council</footer></body></html>"
        )


def measure(site: Path, pages: int) -> Costs:
    from wagtail.models import Page

    before = Page.objects.live().count()
    costs = measure_command(f"{pages} pages", "import_site", site, "--parent", "/", "--publish")
    added = Page.objects.live().count() - before
    assert added >= pages, f"Only {added} pages were published."
    return costs


def main() -> None:
    costs = {}
    for pages in get_sizes(read_size(__doc__, "pages", PAGES)):
        with empty_site() as folder:
            site = folder / "old-site"
            run_in_new_process(write_site, site, pages)
            costs[pages] = run_on_site(measure, site, pages)
    check_growth("Pages", costs)


if __name__ == "__main__":
    main()
