"""Rebuild, sync, check or evaluate the search index."""

import sys
from argparse import ArgumentParser
from pathlib import Path

from django.template.defaultfilters import pluralize
from tqdm import tqdm

from search import evaluation
from search.areas.actions import load_postcodes
from search.indexing import actions as indexing_actions
from search.indexing.outbox import CLUSTER_WRITE_FAILED
from signpost.cli.base import QuickStartCommand


class Command(QuickStartCommand):
    help = "Manage the search index. Exit codes: 0 success, 1 partial failure or differences found, 2 nothing done."

    def add_arguments(self, parser: ArgumentParser) -> None:
        verbs = parser.add_subparsers(dest="verb", required=True)
        verbs.add_parser("rebuild", help="rebuild the index without interrupting searches")
        verbs.add_parser("sync", help="index pending changes")
        verbs.add_parser("check", help="list differences between the index and the database")
        postcodes = verbs.add_parser("postcodes", help="load a newer ONS Postcode Directory")
        postcodes.add_argument("file", type=Path, help="the directory as CSV")

        questions = verbs.add_parser("evaluate", help="score search against relevance judgements")
        questions.add_argument("file", type=Path, help="rows of query, relevance and id, as CSV")
        questions.add_argument("--as-shown", action="store_true", help="score only what the results page shows")
        questions.add_argument(
            "--missed", action="store_true", help="also list queries with no relevant result in the top three"
        )

    def handle(self, *args: object, verb: str, **options: object) -> None:
        try:
            with tqdm(unit=" documents", delay=1, leave=False, disable=not sys.stderr.isatty()) as bar:
                code = getattr(self, f"_{verb}")(bar, **options)
        except Exception as error:  # noqa: BLE001 reported in the closing line
            self.stdout.write(f"Nothing was done: {type(error).__name__}: {error}")
            code = 2
        if code:
            sys.exit(code)

    def _rebuild(self, bar: tqdm, **options: object) -> int:
        return self._report("The index was rebuilt with", indexing_actions.rebuild(bar.update))

    def _sync(self, bar: tqdm, **options: object) -> int:
        return self._report("The index was brought up to date:", indexing_actions.sync(bar.update))

    def _check(self, bar: tqdm, **options: object) -> int:
        differences = indexing_actions.check(bar.update)
        for difference in differences:
            self.stdout.write(" ".join(filter(None, (difference.source, difference.id, difference.what))))
        if count := sum(not difference.is_out_of_reach for difference in differences):
            self.stdout.write("To fix this, run `search rebuild`.")
            self.stdout.write(f"The index and the database differ in {_documents(count)}.")
        elif differences:
            self.stdout.write("The cluster could not be checked. The local index matches the database.")
        else:
            self.stdout.write("The index matches the database.")
        return 1 if differences else 0

    def _postcodes(self, bar: tqdm, *, file: Path, **options: object) -> int:
        self.stdout.write(f"{load_postcodes(file)} postcodes loaded.")
        return 0

    def _evaluate(self, bar: tqdm, *, file: Path, missed: bool, as_shown: bool, **options: object) -> int:
        judged, errors = evaluation.read_judgements(file)
        for line in errors:
            self.stdout.write(line)
        if not judged:
            self.stdout.write("Nothing was done: the file has no query with a relevant result.")
            return 2
        if unknown := evaluation.find_unindexed_ids(judged):
            self.stdout.write(f"{len(unknown)} of the relevant results are not in the index, such as {unknown[0]}.")
        bar.total = len(judged)
        bar.unit = " queries"
        result = evaluation.evaluate(judged, bar.update, as_shown=as_shown)
        for score in result.scores if missed else ():
            if not score.is_found:
                self.stdout.write(f"missed {score.query} (first right answer: {score.rank or 'not on the first page'})")
        if as_shown:
            self.stdout.write(f"Shown but not labelled relevant: {_documents(result.irrelevant)}.")
        self.stdout.write(
            f"{result.found} of {len(judged)} questions have a right answer in the first {evaluation.FIRST}"
            f" ({result.share:.1%}), MRR {result.reciprocal_rank:.3f}, nDCG@{evaluation.DEPTH} {result.gain:.3f}"
            f"{f', {len(errors)} rows refused' if errors else ''}."
        )
        return 1 if errors else 0

    def _report(self, prefix: str, result: indexing_actions.IndexingResult) -> int:
        if result.waiting:
            self.stdout.write("Nothing was done: another process is writing the index. Try again in a minute.")
            return 2
        rejected = [failure for failure in result.failures if failure[-1] != CLUSTER_WRITE_FAILED]
        for source, document_id, reason in rejected:
            self.stdout.write(f"refused {source} {document_id}: {reason}")
        if waiting := len(result.failures) - len(rejected):
            self.stdout.write(f"The cluster is unavailable. Queued for retry: {_documents(waiting)}.")
        self.stdout.write(f"{prefix} {_documents(result.done)}{f', {len(rejected)} refused' if rejected else ''}.")
        return 1 if result.failures else 0


def _documents(number: int) -> str:
    return f"{number} document{pluralize(number)}"
