"""Count the processor cores that this process may use. A container's limit can be far below its host's."""

import os
from math import ceil
from pathlib import Path

_CGROUP = Path("/sys/fs/cgroup")
_NO_LIMIT = ("max", "-1")


def count_cores(cgroup: Path = _CGROUP) -> int:
    cores = len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count() or 1
    limit = _read_limit(cgroup)
    return min(cores, limit) if limit else cores


def _read_limit(cgroup: Path) -> int | None:
    """Return the quota in whole cores. Control groups give it in one file in version 2, and in two in version 1."""
    for names in (["cpu.max"], ["cpu/cpu.cfs_quota_us", "cpu/cpu.cfs_period_us"]):
        try:
            quota, period = " ".join((cgroup / name).read_text() for name in names).split()
        except OSError:
            continue
        return None if quota in _NO_LIMIT else ceil(int(quota) / int(period))
    return None
