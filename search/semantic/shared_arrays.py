"""Share model weights between processes through a memory-mapped file.

The files in `data/` are compressed. Each is unpacked once into DATA_DIR, so that no process needs its own copy.
"""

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

# Increment this when the arrays derived from the same files change.
FORMAT_VERSION = 1
# NumPy's default limit is meant for untrusted files.
MAX_HEADER_SIZE = 1_000_000

logger = logging.getLogger(__name__)


def load_shared(source: Path, made: Callable[[], Arrays]) -> Arrays:
    """Return the arrays that `made` builds from the .npz file `source`, mapped from a shared cache file.

    If the cache cannot be written or read, return a private copy.
    """
    path = Path(settings.DATA_DIR) / f"{source.stem}-{_version(source)}.npy"
    try:
        return _mapped(path)
    except OSError:  # Not written yet, or readable only by another user.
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
    [record] = np.load(path, mmap_mode="r", max_header_size=MAX_HEADER_SIZE).view(np.ndarray)[None]
    return {name: record[name][0] for name in record.dtype.names}


def _version(source: Path) -> str:
    """Return a hash that changes with the contents of `source`."""
    with ZipFile(source) as file:
        checksums = [(member.filename, member.CRC) for member in file.infolist()]
    return blake2b(repr((FORMAT_VERSION, checksums)).encode(), digest_size=8).hexdigest()


def _write(path: Path, arrays: Arrays) -> None:
    """Write `arrays` as one record, atomically even across a power cut."""
    # Put the widest dtypes first, so that every array is aligned.
    ordered = dict(sorted(arrays.items(), key=lambda item: -item[1].itemsize))
    record = np.dtype([(name, array.dtype, array.shape) for name, array in ordered.items()])
    header = {"descr": np.lib.format.dtype_to_descr(record), "fortran_order": False, "shape": (1,)}
    with tempfile.NamedTemporaryFile(dir=path.parent, prefix=path.stem, delete=False) as file:
        try:
            np.lib.format.write_array_header_2_0(file, header)
            for array in ordered.values():
                file.write(np.ascontiguousarray(array).data)
            file.flush()
            # Temporary files are owner-only. This one is not private, and other users run commands too.
            os.fchmod(file.fileno(), 0o644)
            os.fsync(file.fileno())
            Path(file.name).replace(path)
        except BaseException:
            Path(file.name).unlink()
            raise
