"""Work out the URL that each saved file had on the old site."""

import posixpath
import re
from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping
from pathlib import PurePosixPath
from urllib.parse import quote, unquote, urlsplit

from cms.launch.site_import.sources import addresses
from cms.launch.site_import.sources.markup import Markup

# wget and HTTrack save a site in a folder named after its host.
_HOST_FOLDER = re.compile(r".*?/((?:[a-z0-9-]+\.)+(?:uk|org|com|net|info))(?=/|$)")
# wget keeps a query in the file's name. On Windows it writes "@" for "?".
_QUERY_START = re.compile(r"\?|@(?=[^/]*=)")


def find_urls(
    names: list[str], pages: Mapping[str, Markup], listed: list[str], *, may_be_wrapped: bool, folder_url: str = ""
) -> tuple[dict[str, str], dict[str, str]]:
    """Return each file's URL, and a second URL for each page that the site links to by another than it declares.

    `pages` has the markup of the files that are pages, and `listed` has the URLs in any sitemaps.
    `folder_url` is where the editor says that the files were. A URL that a page declares comes first.
    """
    declared = _find_declared_urls(pages)
    stated = [*declared.values(), *_keep_absolute(listed)]
    links = sorted({link for page in pages.values() for link in page.links})
    common_folder = posixpath.commonpath([posixpath.dirname(name) for name in pages]).rstrip("/")
    host_folder = _HOST_FOLDER.match(common_folder)

    if with_origin := stated or _keep_absolute(page.canonical for page in pages.values()):
        origin = Counter(map(addresses.get_origin, with_origin)).most_common(1)[0][0]
    elif host_folder:
        origin = f"https://{host_folder[1]}"
    elif folder_url:
        origin = addresses.get_origin(folder_url)
    else:
        origin = _find_linked_origin(pages, _keep_absolute(links))

    linked = [addresses.resolve_url(origin, link) for link in links if link.startswith(("/", "http"))]
    known = [url for url in stated + linked if addresses.get_host(url) == addresses.get_host(origin)]
    if host_folder:
        root = (host_folder[0], "")
    elif old_path := _get_folder_path(folder_url):
        root = _place_folder(names, pages, old_path)
    else:
        wrapper = _find_wrapper(names) if may_be_wrapped else ""
        root = _find_root(pages, known, common_folder) or (wrapper, "")

    known_keys = set(map(addresses.get_key, known))
    urls = {name: _build_url(name, origin, *root) for name in names}
    aliases = {}
    for name in pages:
        by_place = _tidy_page_url(urls[name], known_keys)
        urls[name] = declared.get(name, by_place)
        if addresses.get_key(by_place) in known_keys:
            aliases[name] = by_place
    is_mirror = host_folder or listed
    if not is_mirror and any(page.saved_from for page in pages.values()):
        urls.update(_match_downloads(names, known))
    taken = set(map(addresses.get_key, urls.values()))
    return urls, {name: url for name, url in aliases.items() if addresses.get_key(url) not in taken}


def _match_downloads(names: list[str], links: list[str]) -> dict[str, str]:
    """Match documents that were downloaded by hand to their links, where the file name leaves no doubt."""
    links_by_filename: dict[str, dict[str, str]] = defaultdict(dict)
    for link in links:
        path = addresses.get_path(link)
        links_by_filename[posixpath.basename(path)][path] = addresses.remove_query(link)
    names_by_filename = defaultdict(list)
    for name in filter(addresses.FILE_SUFFIX.search, names):
        names_by_filename[posixpath.basename(addresses.get_path(quote(name)))].append(name)
    matches = {}
    for filename, saved in names_by_filename.items():
        urls = list(links_by_filename[filename].values())
        if len(saved) == len(urls) == 1:
            matches[saved[0]] = urls[0]
    return matches


def _keep_absolute(links: Iterable[str]) -> list[str]:
    return [url for link in links if (url := addresses.resolve_url("", link))]


def _find_declared_urls(pages: Mapping[str, Markup]) -> dict[str, str]:
    """Return the URLs that pages give for themselves. Some themes give every page the same canonical link."""
    claims = defaultdict(set)
    for page in pages.values():
        if not page.redirect:
            claims[addresses.get_key(page.canonical)].add(page.fingerprint)
    declared = {}
    for name, page in pages.items():
        candidates = [page.saved_from]
        if not page.redirect and len(claims[addresses.get_key(page.canonical)]) == 1:
            candidates.append(page.canonical)
        if urls := _keep_absolute(candidates):
            declared[name] = urls[0]
    return declared


def _find_linked_origin(names: Iterable[str], links: list[str]) -> str:
    """Return the origin whose links name the most saved pages. One short path, such as /contact, may be chance."""
    saved_paths = [addresses.get_path(quote(name)) for name in names]
    scores: Counter[str] = Counter()
    for origin, path in sorted({(addresses.get_origin(link), addresses.get_path(link)) for link in links}):
        if path and any(saved.endswith(path) for saved in saved_paths):
            scores[origin] += path.count("/")
    return next((origin for origin, score in scores.most_common(1) if score > 1), addresses.UNKNOWN_ORIGIN)


def _find_wrapper(names: list[str]) -> str:
    """Return the top folder if it holds everything, as it does when a folder is compressed."""
    common_folder = posixpath.commonpath([posixpath.dirname(name) for name in names])
    return "/".join(common_folder.split("/")[:2]).rstrip("/")


def _get_folder_path(url: str) -> str:
    """Return a URL's path without the file name of a page or sitemap."""
    path = unquote(urlsplit(url).path)
    if addresses.PAGE_SUFFIX.search(path) or addresses.FILE_SUFFIX.search(path.removesuffix(".gz")):
        path = posixpath.dirname(path)
    return path.rstrip("/")


def _place_folder(names: list[str], pages: Iterable[str], old_path: str) -> tuple[str, str]:
    """Return the folder that holds every file, and its old path. `old_path` may name a folder inside or around it."""
    top = posixpath.commonpath([posixpath.dirname(name) for name in names]).rstrip("/")
    folders = {parent for name in pages for parent in PurePosixPath(name).parents}
    namesakes = [str(folder) for folder in folders if folder.name.lower() == posixpath.basename(old_path).lower()]
    for folder in sorted(namesakes):
        if addresses.is_within(top, folder):
            return top, old_path + top.removeprefix(folder)
        inner = folder.removeprefix(top)
        if old_path.lower().endswith(inner.lower()):
            return top, old_path[: -len(inner)]
    return top, old_path


def _find_root(names: Iterable[str], urls: list[str], common_folder: str) -> tuple[str, str] | None:
    """Return the saved folder and the old path that it stands for, choosing the pair that explains most URLs."""
    paths_by_ending = defaultdict(list)
    for path in sorted({_split_path(unquote(urlsplit(url).path)) for url in urls}):
        paths_by_ending[path[-1].lower()].append(path)
    votes: Counter[tuple[str, str]] = Counter()
    for name in names:
        saved = _split_path(name)
        for path in paths_by_ending[saved[-1].lower()]:
            folder = saved
            while len(folder) > 1 and len(path) > 1 and folder[-1].lower() == path[-1].lower():
                folder = folder[:-1]
                path = path[:-1]
            if folder != saved and addresses.is_within(common_folder, "/".join(folder)):
                votes["/".join(folder), "/".join(path)] += 1
    # A single match under another path, such as /libraries/contact.html, may be chance.
    return next((root for root, count in votes.most_common() if count > 1 or not root[1]), None)


def _split_path(path: str) -> tuple[str, ...]:
    path = addresses.remove_index_page(path).rstrip("/")
    return tuple(addresses.PAGE_SUFFIX.sub("", path).split("/"))


def _build_url(name: str, origin: str, folder: str, old_path: str) -> str:
    if addresses.is_within(name, folder):
        name = old_path + name.removeprefix(folder)
    path, *query = _QUERY_START.split(name, maxsplit=1)
    return addresses.resolve_url(origin, "?".join([quote(unquote(path)), *query]))


def _tidy_page_url(url: str, known_keys: set[str]) -> str:
    """Remove "index.html", or an ".html" that was added when the page was saved."""
    bare = url.removesuffix(".html")
    was_added = "?" in bare or addresses.PAGE_SUFFIX.search(bare) or addresses.get_key(bare) in known_keys
    if was_added and addresses.get_key(url) not in known_keys:
        url = bare
    return addresses.remove_index_page(url)
