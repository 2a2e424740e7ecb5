"""Read a website that was saved to a folder or ZIP file, and work out the URL that each file had.

This never uses the network, and nothing is unpacked to disk.
"""

import html
import lzma
import mimetypes
import posixpath
import re
import unicodedata
import zlib
from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import suppress
from functools import cached_property, partial
from pathlib import Path, PurePosixPath
from typing import IO
from urllib.parse import quote, unquote, urlsplit
from zipfile import BadZipFile, ZipFile, ZipInfo

from cms.launch.site_import.sources import addresses, base, markup
from cms.launch.site_import.sources.base import Failure, Resource, Source
from cms.launch.site_import.sources.markup import Markup, check_page_size, read_sitemap
from cms.launch.site_import.sources.non_pages import is_data, is_print_url
from signpost.inputs import limits
from signpost.inputs.exceptions import UnreadableInputError
from signpost.inputs.text import decode_html

# wget and HTTrack save a site in a folder named after its host.
_HOST_FOLDER = re.compile(r".*?/((?:[a-z0-9-]+\.)+(?:uk|org|com|net|info))(?=/|$)")
# wget keeps a query in the file's name. On Windows it writes "@" for "?".
_QUERY_START = re.compile(r"\?|@(?=[^/]*=)")
READ_ERRORS = (OSError, EOFError, BadZipFile, NotImplementedError, UnicodeError, zlib.error, lzma.LZMAError)
_CLUTTER = frozenset({"__MACOSX", "hts-cache", "_vti_cnf"})
_ENCRYPTED_FLAG = 0x1
_UTF8_FLAG = 0x800
_LINK_ATTRIBUTE = re.compile(r"""(\s(?:href|src)\s*=\s*)("[^"<>]*"|'[^'<>]*')""", re.IGNORECASE)
_SITEMAP_NAME = re.compile(r"sitemap[^/]*\.xml(\.gz)?$", re.IGNORECASE)
_HTML_SUFFIXES = (".html", ".htm")
_WEB_ARCHIVES = (".mht", ".mhtml", ".webarchive")
_SAVE_ADVICE = 'Save pages as "Webpage, Complete".'


class SavedSource(Source):
    def __init__(self, path: Path, *, folder_url: str = "") -> None:
        self._files = SavedFiles(path)
        self._names = {name.lower(): name for name in self._files.names}
        self._page_names = sorted(filter(self._is_page, self._files.names), key=addresses.remove_index_page)
        self._markup: dict[str, markup.Markup] = {}
        for name in self._page_names[: limits.MAX_SITE_PAGES]:
            self._markup[name] = markup.read_markup(self._peek(name, limits.MAX_SITE_PAGE_BYTES))
        if not self._markup:
            raise UnreadableInputError(f"There are no web pages among these files. {_SAVE_ADVICE}", code="no_pages")

        self._sitemap_dates = {}
        self._listed = list(self._read_sitemaps())
        self._urls, self._aliases = _find_urls(
            self._files.names, self._markup, self._listed, may_be_wrapped=self._files.is_zip, folder_url=folder_url
        )
        self.host = Counter(map(addresses.get_host, self._urls.values())).most_common(1)[0][0]
        self._names_by_key = {
            addresses.get_key(url): name for name, url in (*self._urls.items(), *self._aliases.items())
        }
        self._names_by_url = addresses.UrlMap((url, name) for name, url in self._urls.items())

    def iter_pages(self) -> Iterator[Resource | Failure]:
        redirects = self._find_redirects()
        aliases = defaultdict(list)
        for name, target in redirects.items():
            aliases[self._urls[target]].append(self._urls[name])
        for name, alias in self._aliases.items():
            aliases[self._urls[name]].append(alias)

        first_names: dict[str, str] = {}
        for name, found in self._markup.items():
            if name in redirects or self._is_copy(name):
                continue
            first = first_names.setdefault(addresses.get_key(self._urls[name]), name)
            if first == name:
                yield self._read_page(name, tuple(aliases[self._urls[name]]))
            elif found.fingerprint != self._markup[first].fingerprint:
                yield Failure(self._urls[name], f"{name} was not read, because {first} has its address.", "duplicate")
        yield from self._report_unread()

    def get_file(self, url: str) -> Resource | Failure:
        name = self._find_by_url(url)
        if name is None:
            return Failure(url, "It is not among the saved files.", "not_found")
        content = self._read(name, url, limits.MAX_DOCUMENT_BYTES)
        if isinstance(content, Failure):
            return content
        is_feed = name.lower().endswith(_HTML_SUFFIXES) and is_data(content)
        if name in self._markup or is_feed or markup.is_html(content):
            return base.report_not_a_file(url)
        filename = unquote(posixpath.basename(addresses.remove_query(self._urls[name])))
        return Resource(self._urls[name], content, mimetypes.guess_type(filename)[0] or "", filename)

    def _is_page(self, name: str) -> bool:
        lowered = name.lower()
        if addresses.FILE_SUFFIX.search(name) or lowered.endswith((".orig", ".bak")):
            return False
        # A browser saves a page's frames in a folder beside it.
        owner, separator, _ = lowered.partition("_files/")
        if separator and (f"{owner}.html" in self._names or f"{owner}.htm" in self._names):
            return False
        start = self._peek(name, markup.SNIFFED_BYTES)
        if start.startswith(b"%PDF") or b"Local index - HTTrack" in start or is_data(start):
            return False
        return lowered.endswith(_HTML_SUFFIXES) or markup.is_html(start)

    def _is_copy(self, name: str) -> bool:
        """Return whether a page is another's print copy, or differs from it only by a query that changes nothing."""
        if is_print_url(self._urls[name]) and self._markup[name].titles & self._original_titles:
            return True
        key, _, query = addresses.get_key(self._urls[name]).partition("?")
        original = self._markup.get(self._names_by_key.get(key, ""))
        return bool(query and original and original.fingerprint == self._markup[name].fingerprint)

    @cached_property
    def _original_titles(self) -> set[str]:
        titles: set[str] = set()
        for name, found in self._markup.items():
            if not is_print_url(self._urls[name]):
                titles |= found.titles
        return titles

    def _read_sitemaps(self) -> Iterator[str]:
        names = list(filter(_SITEMAP_NAME.search, self._files.names))
        for name in names[: limits.MAX_SITEMAPS]:
            sitemap = read_sitemap(self._peek(name, limits.MAX_SITEMAP_BYTES))
            if sitemap and not sitemap.is_index:
                self._sitemap_dates |= {addresses.get_key(url): day for url, day in sitemap.dates.items()}
                yield from sitemap.urls

    def _find_redirects(self) -> dict[str, str]:
        """Return the pages that only redirect to another saved page, with their targets."""
        redirects = {}
        for name, found in self._markup.items():
            if found.redirect:
                url = addresses.resolve_url(self._urls[name], found.redirect)
                target = self._find_by_link(name, found.redirect) or self._find_by_url(url)
                if target and target in self._markup and not self._markup[target].redirect:
                    redirects[name] = target
        return redirects

    def _report_unread(self) -> Iterator[Failure]:
        for name in self._files.names:
            if name.lower().endswith(_WEB_ARCHIVES):
                yield Failure(self._urls[name], f"It is a web archive. {_SAVE_ADVICE}", "web_archive")
        # A sitemap usually covers the whole site, of which one section was saved.
        section = posixpath.commonpath([addresses.get_path(self._urls[name]) or "/" for name in self._markup])
        own_urls = [addresses.resolve_url("", url) for url in dict.fromkeys(self._listed) if self.is_own(url)]
        expected = [url for url in own_urls if addresses.is_within(addresses.get_path(url), section.rstrip("/"))]
        for url in expected[: limits.MAX_SITE_PAGES]:
            if not self._find_by_url(url):
                yield Failure(url, "It is in the sitemap, but not among the saved files.", "not_found")
        if len(self._page_names) > limits.MAX_SITE_PAGES:
            yield base.report_page_limit(self._urls[self._page_names[limits.MAX_SITE_PAGES]])

    def _read_page(self, name: str, aliases: tuple[str, ...]) -> Resource | Failure:
        """Return a page, with the old URL put back in each link that was changed to point to a saved file."""
        url = self._urls[name]
        content = self._read(name, url, limits.MAX_SITE_PAGE_BYTES)
        if isinstance(content, Failure):
            return content
        if failure := check_page_size(url, content):
            return failure

        def restore_link(match: re.Match[str]) -> str:
            link, mark, fragment = html.unescape(match[2][1:-1]).partition("#")
            target = self._find_by_link(name, link)
            if target is None or target == self._find_by_url(addresses.resolve_url(url, link)):
                return match[0]
            return f'{match[1]}"{html.escape(self._urls[target] + mark + fragment)}"'

        text = decode_html(content)
        restored = _LINK_ATTRIBUTE.sub(restore_link, text)
        if restored != text:
            content = restored.encode()
        return Resource(url, content, "text/html", posixpath.basename(name), aliases)

    def _find_by_url(self, url: str) -> str | None:
        key = addresses.get_key(url)
        name = self._names_by_key.get(key) or self._names_by_url.get(url)
        return name or self._names_by_key.get(addresses.remove_query(key))

    def _find_by_link(self, page_name: str, link: str) -> str | None:
        """Return the file that a link opens when the page is viewed from disk."""
        path = unquote(addresses.remove_query(link.strip())).replace("\\", "/")
        if not path:
            return None
        name = posixpath.normpath(posixpath.join(posixpath.dirname(page_name), path))
        # The query may choose between pages that were saved separately.
        if "?" in link and self._find_by_url(addresses.resolve_url(self._urls[page_name], link)):
            return None
        return name if name in self._urls else self._names.get(name.lower())

    def _read(self, name: str, url: str, max_bytes: int) -> bytes | Failure:
        try:
            content = self._files.read(name, max_bytes + 1)
        except READ_ERRORS:
            return Failure(url, "The saved file is damaged or cannot be opened.", "unreadable")
        if len(content) > max_bytes:
            return base.report_too_large(url, max_bytes)
        return content or Failure(url, "The saved file is empty.", "empty")

    def _peek(self, name: str, max_bytes: int) -> bytes:
        """Return the start of a file. If it is damaged, `_read` reports that later."""
        with suppress(*READ_ERRORS):
            return self._files.read(name, max_bytes)
        return b""


class SavedFiles:
    """Files by name, such as "/send/index.html". Raises UnreadableInputError."""

    def __init__(self, path: Path) -> None:
        self._openers: dict[str, Callable[[], IO[bytes]]] = {}
        self._total_bytes = 0
        self.is_zip = not path.is_dir()
        try:
            if self.is_zip:
                self._list_zip(path)
            else:
                self._list_folder(path)
        except (FileNotFoundError, PermissionError) as error:
            raise UnreadableInputError(f"{path} cannot be opened: {error.strerror}.", code="not_found") from None
        except READ_ERRORS:
            message = "This is not a ZIP file, or it is damaged. Put the saved pages in a folder and compress that."
            raise UnreadableInputError(message, code="not_a_zip") from None
        self.names = sorted(self._openers)

    def read(self, name: str, max_bytes: int) -> bytes:
        """Return up to `max_bytes` of a file. Raises READ_ERRORS."""
        with self._openers[name]() as file:
            return file.read(max_bytes)

    def _list_folder(self, folder: Path) -> None:
        for path in folder.rglob("*"):
            # A symbolic link could lead to any file on the server.
            if path.is_file() and not path.is_symlink():
                self._add(path.relative_to(folder).as_posix(), path.stat().st_size, partial(_open_file, path))

    def _list_zip(self, path: Path) -> None:
        archive = ZipFile(path)
        for member in archive.infolist():
            if member.flag_bits & _ENCRYPTED_FLAG:
                raise UnreadableInputError("The ZIP file has a password. Make one without.", code="encrypted")
            if not member.filename.endswith(("/", "\\")):
                self._add(_decode_name(member), member.file_size, partial(archive.open, member))

    def _add(self, name: str, size: int, opener: Callable[[], IO[bytes]]) -> None:
        name = unicodedata.normalize("NFC", name.encode(errors="replace").decode())
        name = posixpath.normpath("/" + name.replace("\\", "/").lstrip("/"))
        if any(part in _CLUTTER or part.startswith(".") for part in name.split("/")):
            return
        self._openers[name] = opener
        self._total_bytes += size
        if len(self._openers) > limits.MAX_SITE_SAVED_FILES or self._total_bytes > limits.MAX_SITE_BYTES:
            message = (
                f"An import reads at most {limits.MAX_SITE_SAVED_FILES:,} saved files and "
                f"{limits.format_size(limits.MAX_SITE_BYTES)}. Import one section at a time."
            )
            raise UnreadableInputError(message, code="site_too_large")


def _open_file(path: Path) -> IO[bytes]:
    return path.open("rb")


def _decode_name(member: ZipInfo) -> str:
    """Return a member's name. macOS writes names in UTF-8 without saying so."""
    if not member.flag_bits & _UTF8_FLAG:
        with suppress(UnicodeError):
            return member.filename.encode("cp437").decode()
    return member.filename


def _find_urls(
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
