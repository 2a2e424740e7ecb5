"""Keep a long-running process's memory small."""

import ctypes
import gc
import platform

# Lower than the threshold that speeds up start-up, so that finished requests and jobs are freed sooner.
GC_THRESHOLD = 2000
M_ARENA_MAX = -8  # from malloc.h
HAS_GLIBC = platform.libc_ver()[0] == "glibc"


def limit_memory() -> None:
    """Call this once the process has loaded, and before it forks or starts a thread."""
    gc.freeze()  # otherwise garbage collection makes a forked process copy the memory that it shares with its parent
    gc.set_threshold(GC_THRESHOLD)
    if HAS_GLIBC:
        # By default each thread gets its own heap, and memory freed in one cannot be reused by another.
        ctypes.CDLL(None).mallopt(M_ARENA_MAX, 1)
    release_freed_memory()


def release_freed_memory() -> None:
    """Give the operating system the memory that has been freed, which glibc would otherwise keep."""
    if HAS_GLIBC:
        ctypes.CDLL(None).malloc_trim(0)
