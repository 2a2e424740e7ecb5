"""Measure `import_word` on a long document, against mammoth alone. The target is under 10 seconds for 150 pages.

    python -m benchmarks.word_import [pages]

Each page has a heading and 400 words in numbered paragraphs, split into short runs as editing leaves them. Every third
page adds a table of 40 cells and every tenth a photo. The command is timed as a whole process, with its start-up.
"""

import os
import random
import subprocess
import sys
import tempfile
import time
from io import BytesIO
from pathlib import Path

import docx
from docx.shared import Cm
from PIL import Image

from benchmarks.support.demo_site import ISOLATED_SETTINGS, ROOT

PAGES = 150
TARGET_SECONDS = 10
VOCABULARY = "children families support schools health plan review early needs the and will with for local"


def write_document(path: Path, pages: int) -> None:
    chance, word = random.Random(1), docx.Document()

    def words(count: int) -> str:
        return " ".join(chance.choices(VOCABULARY.split(), k=count)) + " "

    for page in range(pages):
        word.add_heading(words(4), 2 if page % 3 else 1)
        for _ in range(8):
            paragraph = word.add_paragraph(style="List Number")
            for _ in range(5):
                run = paragraph.add_run(words(10))
                run.font.name, run.bold = "Arial", chance.random() < 0.1
        if page % 3 == 0:
            for row in word.add_table(8, 5, "Light Grid Accent 1").rows:
                for cell in row.cells:
                    cell.text = words(2)
        if page % 10 == 0:
            photo = BytesIO()
            Image.frombytes("RGB", (300, 200), chance.randbytes(180_000)).resize((1800, 1200)).save(photo, "JPEG")
            word.add_picture(photo, width=Cm(12))
    word.save(path)


def main(pages: int) -> None:
    with tempfile.TemporaryDirectory() as folder:
        environment = os.environ | ISOLATED_SETTINGS | {"DATA_DIR": folder, "DATABASE_URL": f"sqlite:///{folder}/db"}

        def measure(*arguments: object) -> float:
            start = time.perf_counter()
            command = [sys.executable, "-m", *map(str, arguments)]
            subprocess.run(command, cwd=ROOT, env=environment, capture_output=True, check=True)
            return time.perf_counter() - start

        file = Path(folder, "strategy.docx")
        write_document(file, pages)
        measure("signpost", "set_up")
        ours = measure("signpost", "import_word", file, "--parent", "/", "--publish")
        baseline = measure("mammoth.cli", file)
        print(
            f"{pages} pages: {ours:.1f} seconds (target {TARGET_SECONDS}), "
            f"{ours / baseline:.1f} times mammoth's conversion alone ({baseline:.1f} seconds)"
        )


if __name__ == "__main__":
    main(int(sys.argv[1]) if len(sys.argv) > 1 else PAGES)
