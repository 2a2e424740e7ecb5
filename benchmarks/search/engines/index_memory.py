"""Measure the memory that the embedded index adds to a process. Django must be set up."""

import random
from pathlib import Path

from benchmarks.search.engines.listings import SEED, generate_listings
from search.backends.embedded.backend import EmbeddedEngine
from search.query import SearchRequest


def measure_memory(path: Path) -> None:
    """Print the memory that searching adds to a fully loaded process. It must not have searched before."""
    _, words = generate_listings(0)
    before = _read_resident_memory()
    engine = EmbeddedEngine(path)
    rng = random.Random(SEED)
    for _ in range(100):
        engine.search(SearchRequest(" ".join(rng.sample(words[5:400], k=2))))
        engine.search(SearchRequest(filters={"need": ("need-1",)}))
    private, shared = (after - baseline for after, baseline in zip(_read_resident_memory(), before, strict=True))
    print(f"  memory above the same worker without an index: {private:.0f} MB private, and {shared:.0f} MB of the file, shared by all workers", flush=True)  # fmt: skip


def _read_resident_memory() -> tuple[float, float]:
    """Return this process's private and file-mapped memory, in megabytes."""
    lines = Path("/proc/self/status").read_text().splitlines()
    sizes = {line.split(":")[0]: float(line.split()[1]) / 1024 for line in lines if line.startswith("Rss")}
    return sizes["RssAnon"], sizes["RssFile"]
