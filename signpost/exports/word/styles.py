"""Give a document the styles and list numbering that the writer uses."""

from docx import Document
from docx.document import Document as WordFile
from docx.opc.constants import RELATIONSHIP_TYPE
from docx.oxml import parse_xml
from docx.oxml.ns import qn

from signpost.exports.word.elements import Element, make, remove_all
from signpost.resources import package_path

# In twentieths of a point.
LIST_INDENT = 397
LIST_LEVELS = 9


def get_list_style(is_numbered: bool, level: int) -> str:
    name = "List Number" if is_numbered else "List Bullet"
    return f"{name} {min(level + 1, 3)}" if level else name


class Styles:
    """A document's styles. Word saves only those that a file uses, so any that a template lacks are added."""

    def __init__(self, document: WordFile) -> None:
        self._root = document.styles.element
        self._by_name = {(style.name_val or "").lower(): style for style in self._root.style_lst}
        if not any(relationship.reltype == RELATIONSHIP_TYPE.NUMBERING for relationship in document.part.rels.values()):
            part = Document().part.numbering_part
            remove_all(part.element, "*")
            document.part.relate_to(part, RELATIONSHIP_TYPE.NUMBERING)
        self._numbering = document.part.numbering_part.element
        self._add_missing()
        self._definitions = {is_numbered: self._define_list(is_numbered) for is_numbered in (False, True)}

    def get_id(self, name: str) -> str:
        return str(self._by_name[name.lower()].styleId)

    def start_list(self, is_numbered: bool, level: int, start: int) -> int:
        """Return the ID of a new numbering. Without its own, a list would continue from the last one."""
        numbering = self._numbering.add_num(self._definitions[is_numbered])
        numbering.add_lvlOverride(ilvl=level).add_startOverride(start)
        return int(numbering.numId)

    def set_language(self, language: str) -> None:
        remove_all(self._root, ".//w:lang")
        for properties in (
            *self._root.xpath("w:docDefaults/w:rPrDefault/w:rPr"),
            self._by_name["normal"].get_or_add_rPr(),
        ):
            # Word's extensions, which have another namespace, come last.
            properties.insert(len(properties.xpath("w:*")), make("lang", val=language))

    def _add_missing(self) -> None:
        defaults: Element = parse_xml(package_path("signpost.exports.word", "styles.xml").read_bytes())
        if not self._root.xpath("w:docDefaults"):
            self._root.insert(0, defaults[0])
        names = {style.styleId: style.name_val.lower() for style in defaults.style_lst}
        references = defaults.xpath("w:style/w:basedOn | w:style/w:next")
        for style in defaults.style_lst:
            if (own := self._by_name.setdefault(style.name_val.lower(), style)) is style:
                while self._root.get_by_id(style.styleId) is not None:
                    style.styleId += "0"
                self._root.append(style)
            else:
                # Headings and paragraphs are cited by the numbers in their text, so a template must not add others.
                remove_all(own, "w:pPr[w:numPr]/w:ind | w:pPr/w:numPr")
                # White text was meant for a coloured shape on a cover page.
                remove_all(own, "self::*[not(.//w:shd)]/w:rPr/w:color[@w:val='FFFFFF']")
        for reference in references:
            reference.set(qn("w:val"), self.get_id(names[reference.get(qn("w:val"))]))
        used = {self.get_id(name) for name in names.values()}
        for link in self._numbering.xpath(".//w:pStyle"):
            if link.val in used:
                link.getparent().remove(link)

    def _define_list(self, is_numbered: bool) -> int:
        """Add a numbering definition, attach the list styles to it and return its ID."""
        existing = self._numbering.xpath("w:abstractNum/@w:abstractNumId")
        definition_id = max(map(int, existing), default=0) + 1
        levels = [
            make(
                "lvl",
                make("start", val=1),
                make("numFmt", val="decimal" if is_numbered else "bullet"),
                make("lvlText", val=f"%{level + 1}." if is_numbered else "•\N{EN DASH}"[level % 2]),
                make("pPr", make("ind", left=LIST_INDENT * (level + 1), hanging=LIST_INDENT)),
                ilvl=level,
            )
            for level in range(LIST_LEVELS)
        ]
        position = len(self._numbering.xpath("w:numPicBullet | w:abstractNum"))
        self._numbering.insert(position, make("abstractNum", *levels, abstractNumId=definition_id))
        number = self._numbering.add_num(definition_id).numId
        for level in range(3):
            style = self._by_name[get_list_style(is_numbered, level).lower()]
            set_numbering(style, number, level)
            levels[level].insert(2, make("pStyle", val=style.styleId))
        return definition_id


def set_numbering(paragraph_or_style: Element, number: int, level: int) -> None:
    properties = paragraph_or_style.get_or_add_pPr().get_or_add_numPr()
    properties.get_or_add_ilvl().val = level
    properties.get_or_add_numId().val = number
