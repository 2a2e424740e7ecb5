"""Look up formatting through Word's styles, each of which can be based on another."""

from typing import Any

from signpost.word.elements import Element, find, find_all, get_first, get_value, w


class Styles:
    def __init__(self, root: Element) -> None:
        self._styles = {style.get(w("styleId")): style for style in find_all(root, "w:style")}
        self._default = find(root, "w:style[@w:type='paragraph'][@w:default='1']/@w:styleId")
        self._defaults = find_all(root, "w:docDefaults/*")
        self._found: dict[tuple[str | None, str], Any] = {}

    def get_id(self, paragraph: Element) -> str | None:
        return get_value(paragraph, "w:pPr/w:pStyle") or self._default

    def get_name(self, paragraph: Element) -> str:
        """Return the name of the paragraph's style in lower case. Built-in names are English in every language."""
        return (self.get_value(self.get_id(paragraph), "w:name") or "").lower().partition(",")[0]

    def get_ancestry(self, style_id: str | None) -> list[str]:
        """Return the IDs of a style and of those that it is based on, nearest first."""
        ids: list[str] = []
        while style_id and style_id in self._styles and style_id not in ids:
            ids.append(style_id)
            style_id = get_value(self._styles[style_id], "w:basedOn")
        return ids

    def get_element(self, style_id: str | None, path: str) -> Any:
        """Return the element or attribute from the style, or else from the nearest one that it is based on."""
        if (style_id, path) not in self._found:
            found = (find(self._styles[ancestor], path) for ancestor in self.get_ancestry(style_id))
            self._found[style_id, path] = get_first(*found)
        return self._found[style_id, path]

    def get_default(self, path: str) -> Any:
        return get_first(*(find(default, path) for default in self._defaults))

    def get_run_element(self, run: Element, paragraph_style: str | None, path: str) -> Any:
        run_style = get_value(run, "w:rPr/w:rStyle")
        return get_first(find(run, path), self.get_element(run_style, path), self.get_element(paragraph_style, path))

    def get_value(self, style_id: str | None, path: str) -> str | None:
        found = self.get_element(style_id, path)
        return None if found is None else found.get(w("val"), "1")

    def get_paragraph_value(self, paragraph: Element, path: str) -> str | None:
        return get_value(paragraph, path) or self.get_value(self.get_id(paragraph), path)

    def get_run_values(self, run: Element, paragraph_style: str | None, *names: str) -> dict[str, str | None]:
        """Return character properties, each from the run, its style or else the paragraph's style."""
        own = {setting.tag: setting.get(w("val"), "1") for setting in find_all(run, "w:rPr/*")}
        run_style = own.get(w("rStyle"))
        return {
            name: own.get(w(name))
            or self.get_value(run_style, f"w:rPr/w:{name}")
            or self.get_value(paragraph_style, f"w:rPr/w:{name}")
            for name in names
        }
