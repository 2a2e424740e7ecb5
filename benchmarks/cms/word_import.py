"""Measure `import_word` on a long document and on one a tenth of its length, against mammoth alone.

    python -m benchmarks.word_import [pages]

Each page has a heading and 400 words in numbered paragraphs, split into short runs as editing leaves them. Every third
page adds a table of 40 cells and every tenth a photo. Signpost's start-up is not timed.
"""

import random
from io import BytesIO
from pathlib import Path

import docx
import mammoth
from docx.shared import Cm
from PIL import Image

from benchmarks.support.arguments import read_size
from benchmarks.support.empty_site import empty_site
from benchmarks.support.growth import Costs, check_growth, get_sizes
from benchmarks.support.jobs import PROCESSOR_SECONDS, measure_command, run_on_site, time_processor

PAGES = 150
VOCABULARY = "children families support schools health plan review early needs the and will with for local"


def write_document(path: Path, pages: int) -> None:
    chance = random.Random(1)
    word = docx.Document()

    def words(count: int) -> str:
        return " ".join(chance.choices(VOCABULARY.split(), k=count)) + " "

    for page in range(pages):
        word.add_heading(words(4), 2 if page % 3 else 1)
        for _ in range(8):
            paragraph = word.add_paragraph(style="List Number")
            for _ in range(5):
                run = paragraph.add_run(words(10))
                run.font.name = "Arial"
                run.bold = chance.random() < 0.1
        if page % 3 == 0:
            for row in word.add_table(8, 5, "Light Grid Accent 1").rows:
                for cell in row.cells:
                    cell.text = words(2)
        if page % 10 == 0:
            photo = BytesIO()
            Image.frombytes("RGB", (300, 200), chance.randbytes(180_000)).resize((1800, 1200)).save(photo, "JPEG")
            word.add_picture(photo, width=Cm(12))
    word.save(path)


def measure(file: Path, pages: int) -> Costs:
    costs = measure_command(f"{pages} pages", "import_word", file, "--parent", "/", "--publish")
    baseline = time_processor(lambda: mammoth.convert_to_html(file))
    print(f"  {costs[PROCESSOR_SECONDS] / baseline:.1f} times mammoth's conversion alone ({baseline:.1f} s)")
    return costs


def main() -> None:
    costs = {}
    for pages in get_sizes(read_size(__doc__, "pages", PAGES)):
        with empty_site() as folder:
            file = folder / "strategy.docx"
            write_document(file, pages)
            costs[pages] = run_on_site(measure, file, pages)
    check_growth("Pages", costs)


if __name__ == "__main__":
    main()
