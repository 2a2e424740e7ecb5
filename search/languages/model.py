"""Load py3langid's statistical model for the languages that Signpost knows, in a quarter of its usual memory."""

from array import array
from functools import cache
from typing import Any

from search.lib.language_codes import ENGLISH, OTHER_LANGUAGES

BLOCK_SIZE = 16


class BlockTable:
    """A read-only array that stores each distinct block of values once."""

    def __init__(self, values: "array[int]") -> None:
        self._values = array(values.typecode)
        self._starts = array("I")
        starts: dict[bytes, int] = {}
        for position in range(0, len(values), BLOCK_SIZE):
            block = values[position : position + BLOCK_SIZE]
            start = starts.setdefault(block.tobytes(), len(self._values))
            if start == len(self._values):
                self._values.extend(block)
            self._starts.append(start)

    def __getitem__(self, position: int) -> int:
        block, offset = divmod(position, BLOCK_SIZE)
        return self._values[self._starts[block] + offset]


@cache
def load_model() -> Any:
    from py3langid.langid import MODEL_FILE, LanguageIdentifier  # noqa: PLC0415 (English queries do not need it)

    model = LanguageIdentifier.from_model_file(MODEL_FILE, norm_probs=True)
    model.set_languages([ENGLISH, *OTHER_LANGUAGES])
    # A new identifier does not keep the weights of every other language, which take 28 MB.
    return LanguageIdentifier(
        model.nb_ptc,
        model.nb_pc,
        model.nb_classes,
        BlockTable(model.tk_nextmove),  # 6 MB instead of 39
        array("i", model.tk_output),
        tk_row=model.tk_row,
        norm_probs=True,
    )
