"""The languages that search can recognise."""

ENGLISH = "en"
# Those that are widely spoken in England. Offering the detector rarer ones only makes it wrong more often.
_CODES = (
    "am ar bg bn cs cy de el es fa fr gu he hi hu it ja ko ku lt lv ml ne nl pa pl ps pt ro ru si sk so sq sw ta te th "
    "tl tr uk ur vi zh"
)
OTHER_LANGUAGES = tuple(_CODES.split())
# Languages that are often typed in Latin letters, mixed with English. Hindi then looks the same as Urdu.
ROMANISED = frozenset({"bn", "pa", "ur"})


def from_locale(code: str) -> str:
    """Return the detector's code for a locale's language."""
    return "ku" if code == "ckb" else code.partition("-")[0]
