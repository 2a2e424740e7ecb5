"""Translate symbol fonts, in which “ü” is a tick, to characters that ordinary fonts have."""

from mammoth.docx.dingbats import dingbats

from signpost.word.elements import Element, find_all, make_text, replace, w
from signpost.word.notices import Notices

# Word stores a symbol font's characters at these private code points.
_PRIVATE = range(0xF020, 0xF100)
_FONTS = {font for font, _ in dingbats}
# Word's usual bullets, which lose their font when they are pasted.
_PASTED = {
    **dict.fromkeys(b"\xb7\xa7\xd8\x76\x6c\x6e\x9f", "•"),
    **dict.fromkeys(b"\xa8\x6f\x71", "☐"),
    **dict.fromkeys(b"\xe0\xe8", "→"),
    **dict(zip(b"\x20\x2d\xfb\xfc\xfd\xfe", " -✗✓☒☑", strict=True)),
}
_COMMON_FORMS = str.maketrans("🗶🗴🗙🗸🗷🗵⮽🗹🞎🞏⮚🡨🡪🡩🡫", "✗✗✗✓☒☒☒☑☐☐➢←→↑↓")
# Bullets that say something about their item.
_MARKS = set("✓✔✅√✗✘✕✖❌❎\N{MULTIPLICATION SIGN}xX☐☑☒👍👎☺😐☹🛇🚫↑↓?!+")


def read_mark(bullet: str, font: str | None) -> str:
    """Return a bullet that has a meaning, such as a tick, or "" for an ordinary one."""
    mark = _translate(bullet[0], font)
    return mark if mark in _MARKS else ""


def convert_symbols(run: Element, font: str | None, notices: Notices) -> None:
    for text in run.findall(w("t")):
        if text.text and (font in _FONTS or ord(max(text.text)) >= _PRIVATE.start):
            text.text = _translate_all(text.text, font, notices)
    for symbol in find_all(run, "w:sym"):
        character = chr(int(symbol.get(w("char"))[-4:], 16))
        replace(symbol, make_text(_translate_all(character, symbol.get(w("font")), notices)))


def _translate_all(text: str, font: str | None, notices: Notices) -> str:
    characters = [_translate(character, font) for character in text]
    if not all(characters):
        notices.add("symbol")
    return "".join(characters)


def _translate(character: str, font: str | None) -> str:
    """Return "" if the character cannot be read."""
    is_private = ord(character) in _PRIVATE
    code = ord(character) % 256
    if font in _FONTS and (is_private or ord(character) == code):
        known = dingbats.get((font, code))
        return chr(known).translate(_COMMON_FORMS) if known else ""
    return _PASTED.get(code, "") if is_private else character
