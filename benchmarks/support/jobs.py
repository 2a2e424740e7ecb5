"""Measure a job's time and memory, in a process of its own."""

import gc
import multiprocessing
import resource
import sys
import time
from collections.abc import Callable
from concurrent.futures import ProcessPoolExecutor
from io import StringIO
from typing import Any

import django
from django.core.management import call_command
from django.urls import reverse

from benchmarks.support.growth import Costs

PROCESSOR_SECONDS = "Processor time, s"
PEAK_MEGABYTES = "Peak memory, MB"


def run_in_new_process(function: Callable[..., Any], *arguments: Any) -> Any:
    with ProcessPoolExecutor(1, multiprocessing.get_context("spawn")) as pool:
        return pool.submit(function, *arguments).result()


def run_on_site(function: Callable[..., Any], *arguments: Any) -> Any:
    """Call `function` in a new process that has loaded the environment's site, and return its result.

    To measure memory, keep the calling process small: Linux counts a parent's memory towards its child's peak.
    """
    return run_in_new_process(_load_and_call, function, *arguments)


def measure_job(label: str, job: Callable[[], object]) -> Costs:
    """Return a job's processor time and this process's peak memory. Prints the elapsed time and the peak's rise too."""
    idle = _get_peak_megabytes()
    started = time.perf_counter()
    seconds = time_processor(job)
    elapsed = time.perf_counter() - started
    peak = _get_peak_megabytes()
    print(
        f"{label}: {seconds:.1f} s of processor time, {elapsed:.1f} s elapsed, {peak - idle:.0f} MB extra", flush=True
    )
    return {PROCESSOR_SECONDS: seconds, PEAK_MEGABYTES: peak}


def measure_command(label: str, *arguments: object) -> Costs:
    return measure_job(label, lambda: call_command(*arguments, stdout=StringIO()))


def time_processor(job: Callable[[], object]) -> float:
    """Return a job's processor time in seconds, including that of any processes that it waits for."""
    started = _get_processor_seconds()
    job()
    return _get_processor_seconds() - started


def _load_and_call(function: Callable[..., Any], *arguments: Any) -> Any:
    gc.set_threshold(50_000)  # as the `signpost` command does
    django.setup()
    reverse("wagtailadmin_home")  # imports every view, a fixed cost that would hide a job's growth
    return function(*arguments)


def _get_processor_seconds() -> float:
    children = resource.getrusage(resource.RUSAGE_CHILDREN)
    return time.process_time() + children.ru_utime + children.ru_stime


def _get_peak_megabytes() -> float:
    bytes_per_unit = 1 if sys.platform == "darwin" else 1024
    return resource.getrusage(resource.RUSAGE_SELF).ru_maxrss * bytes_per_unit / 1e6
