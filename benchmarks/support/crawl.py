"""Request every public page and download that a served site links to, as a search engine would."""

from concurrent.futures import ThreadPoolExecutor
from functools import partial
from http import HTTPStatus
from urllib.parse import urljoin, urlsplit

import requests
from lxml import html

VISITORS = 8
TIMEOUT_SECONDS = 180


def crawl(site_url: str) -> list[str]:
    """Follow the links from the home page, without their query strings. Return each response's media type."""
    seen = {"/"}
    waiting = ["/"]
    media_types = []
    while waiting:
        found: set[str] = set()
        for response in fetch_all(site_url, waiting):
            media_type = response.headers.get("Content-Type", "").partition(";")[0]
            media_types.append(media_type)
            if media_type == "text/html" and response.content:
                found |= _list_paths(response)
        waiting = sorted(found - seen)
        seen |= found
    return media_types


def fetch_all(site_url: str, paths: list[str]) -> list[requests.Response]:
    with ThreadPoolExecutor(VISITORS) as visitors:
        return list(visitors.map(partial(_fetch, site_url), paths))


def _fetch(site_url: str, path: str) -> requests.Response:
    """Raise an error if the server fails. A redirect is not followed, because it may leave the site."""
    with requests.Session() as session:
        session.trust_env = False
        response = session.get(site_url + path, timeout=TIMEOUT_SECONDS, allow_redirects=False)
    if response.status_code == HTTPStatus.INTERNAL_SERVER_ERROR:
        response.raise_for_status()
    return response


def _list_paths(response: requests.Response) -> set[str]:
    """Return the paths of the page's links and images that stay on its site."""
    host = urlsplit(response.url).netloc
    addresses = html.fromstring(response.content).xpath("//a/@href | //img/@src")
    targets = [urlsplit(urljoin(response.url, address)) for address in addresses]
    return {target.path for target in targets if target.netloc == host}
