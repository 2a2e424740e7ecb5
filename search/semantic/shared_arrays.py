"""Arrays that all processes of a machine share. The files of `data/` are packed as small as they go. What is made of one to
reckon with is written down once, beside the index, and mapped from there, so that no process holds a copy of its own."""

import logging
import os
import tempfile
from collections.abc import Callable, Mapping
from hashlib import blake2b
from pathlib import Path
from typing import Any
from zipfile import ZipFile

import numpy as np
from django.conf import settings
from numpy.typing import NDArray

Arrays = Mapping[str, NDArray[Any]]

# Raise this when something else is made of the same files.
MADE = 1
# NumPy's own limit is for files of strangers.
LONGEST_HEADER = 1_000_000

logger = logging.getLogger(__name__)


def shared(source: Path, made: Callable[[], Arrays]) -> Arrays:
    """What was `made` of the file `source` (.npz), by whichever process needed it first. Where it cannot be written down or
    read, this process holds it alone."""
    path = Path(settings.DATA_DIR) / f"{source.stem}-{_version(source)}.npy"
    try:
        return _mapped(path)
    except OSError:  # nobody wrote it yet, or only another account may read it
        arrays = made()
    try:
        _write(path, arrays)
        for older in path.parent.glob(f"{source.stem}-*.npy"):
            if older != path:
                older.unlink(missing_ok=True)
        return _mapped(path)
    except OSError:
        logger.exception("%s cannot be shared, so each process takes more memory.", source.stem)
        return arrays


def _mapped(path: Path) -> Arrays:
    [record] = np.load(path, mmap_mode="r", max_header_size=LONGEST_HEADER).view(np.ndarray)[None]
    return {name: record[name][0] for name in record.dtype.names}


def _version(source: Path) -> str:
    """Another one when anything in `source` is."""
    with ZipFile(source) as file:
        held = [(each.filename, each.CRC) for each in file.infolist()]
    return blake2b(repr((MADE, held)).encode(), digest_size=8).hexdigest()


def _write(path: Path, arrays: Arrays) -> None:
    """Writes `arrays` as one record, which is there whole or not at all, even after a power cut."""
    # Whatever has wider numbers comes first, so that all stand where a processor reads them at once.
    ordered = dict(sorted(arrays.items(), key=lambda each: -each[1].itemsize))
    record = np.dtype([(name, array.dtype, array.shape) for name, array in ordered.items()])
    header = {"descr": np.lib.format.dtype_to_descr(record), "fortran_order": False, "shape": (1,)}
    with tempfile.NamedTemporaryFile(dir=path.parent, prefix=path.stem, delete=False) as file:
        try:
            np.lib.format.write_array_header_2_0(file, header)
            for array in ordered.values():
                file.write(np.ascontiguousarray(array).data)
            file.flush()
            # Temporary files are their owner's alone. This one holds nothing private, and other accounts run commands too.
            os.fchmod(file.fileno(), 0o644)
            os.fsync(file.fileno())
            Path(file.name).replace(path)
        except BaseException:
            Path(file.name).unlink()
            raise
