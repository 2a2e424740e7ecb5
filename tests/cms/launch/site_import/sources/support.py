"""Build small old sites, and summarise what a source reads from them."""

from cms.launch.site_import.sources.base import Failure, Source


def make_page(title: str, *links: str, head: str = "") -> bytes:
    anchors = "".join(f'<a href="{link}">More</a>' for link in links)
    return f"<html><head>{head}</head><body><h1>{title}</h1>{anchors}</body></html>".encode()


def make_sitemap(*urls: str, root: str = "urlset") -> bytes:
    entries = "".join(f"<url><loc>{url}</loc></url>" for url in urls)
    return f"<{root}>{entries}</{root}>".encode()


def make_canonical(url: str) -> str:
    return f'<link rel="canonical" href="{url}">'


def read_outcomes(source: Source, origin: str) -> dict[str, str]:
    """Return "read" or the failure's code, by path."""
    outcomes = {}
    for result in source.iter_pages():
        outcomes[result.url.removeprefix(origin)] = result.code if isinstance(result, Failure) else "read"
    return outcomes
