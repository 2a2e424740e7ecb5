"""Ledger maintenance: verify, rebuild, export, tables, checkpoint, cosign and key."""

import sys
from functools import partial
from pathlib import Path
from typing import Any

from django.core.exceptions import ImproperlyConfigured
from django.core.management.base import BaseCommand, CommandError, CommandParser
from django.db import DatabaseError
from django.template.defaultfilters import pluralize
from tqdm import tqdm

from governance import verify
from governance.audit import integrity
from governance.core.ledger import actors, chain, checkpoints, triggers
from governance.decisions.actions.state import rebuild_states
from signpost.background.mail import DirectEmailBackend
from signpost.inputs import bounded_readers, limits
from signpost.inputs.limits import LimitError
from signpost.mail import build_email

# Shown only on a terminal, after one second.
PROGRESS_BAR = partial(tqdm, unit=" entries", disable=None, delay=1, leave=False)


class Command(BaseCommand):
    help = "Verify or export the ledger, manage checkpoints, or check the database triggers."
    requires_system_checks: list[str] = []  # a site that is otherwise broken can still be audited

    def add_arguments(self, parser: CommandParser) -> None:
        actions = parser.add_subparsers(dest="action", required=True)
        verify_parser = actions.add_parser(
            "verify", help="Check the hash chain, every recorded row and every stored file."
        )
        verify_parser.add_argument("--quiet", action="store_true", help="Print nothing if the check passes.")
        actions.add_parser("rebuild", help="Work out each decision's state again from its records.")
        export = actions.add_parser("export", help="Export as JSON Lines, for python -m governance.verify.")
        export.add_argument("file", type=Path)
        actions.add_parser("tables", help="List the append-only tables and whether their triggers are intact.")
        checkpoint = actions.add_parser(
            "checkpoint", help="Create a checkpoint: a short digest of the ledger to store elsewhere."
        )
        checkpoint.add_argument(
            "--mail-to", action="append", default=[], metavar="ADDRESS", help="Email it to a partner."
        )
        cosign = actions.add_parser("cosign", help="Add partners' signatures from a returned checkpoint.")
        cosign.add_argument("file", type=Path)
        actions.add_parser("key", help="Create the checkpoint signing key if needed, and print the public key.")

    def handle(self, *args: Any, action: str, **options: Any) -> None:
        try:
            code = getattr(self, action)(**options)
        except DatabaseError as error:
            raise CommandError(f"The ledger cannot be read: {error}", returncode=2) from error
        except (ImproperlyConfigured, checkpoints.InconsistentLedgerError, verify.UnreadableError) as why:
            raise CommandError(str(why), returncode=2) from why
        except OSError as error:
            raise CommandError(
                f"{error.filename} cannot be read or written: {error.strerror}.", returncode=2
            ) from error
        if code:
            sys.exit(code)

    def verify(self, *, quiet: bool, **options: Any) -> int:
        report = integrity.save_last_check(integrity.verify(progress=PROGRESS_BAR)).report
        if quiet and report.is_whole:
            return 0
        for sentence in (*report.erased, *report.problems, *report.differences):
            self.stdout.write(sentence)
        findings = len(report.problems)
        status = f"broken, {findings} finding{pluralize(findings)}" if findings else "whole"
        differing = f", pages that differ: {len(report.differences)}" if report.differences else ""
        self.stdout.write(f"{report.entries} entries, {status}{differing}. Head {report.head}")
        return 0 if report.is_whole else 1

    def rebuild(self, **options: Any) -> int:
        count = rebuild_states(by=actors.Command("ledger"))
        self.stdout.write(f"The state of {count} decision{pluralize(count)} was rebuilt")
        return 0

    def export(self, *, file: Path, **options: Any) -> int:
        try:
            last = chain.export(file, progress=PROGRESS_BAR)
        except OSError as error:
            raise CommandError(f"{file} cannot be written: {error.strerror}", returncode=2) from error
        except (TypeError, ValueError) as error:
            raise CommandError("An entry is unreadable. Run `ledger verify` to find it.", returncode=2) from error
        self.stdout.write(f"{last.seq if last else 0} entries exported to {file}")
        return 0

    def tables(self, **options: Any) -> int:
        statuses = triggers.table_statuses()
        for table in statuses:
            self.stdout.write(f"{table.table} {'guarded' if table.is_intact else 'NOT GUARDED'}")
        guarded = sum(table.is_intact for table in statuses)
        self.stdout.write(f"{len(statuses)} tables, {guarded} guarded, {len(statuses) - guarded} not")
        if guarded == len(statuses):
            return 0
        return 1 if guarded else 2

    def checkpoint(self, *, mail_to: list[str], **options: Any) -> int:
        checkpoint, is_new = checkpoints.issue()
        for address in mail_to:
            self._mail(checkpoint, address)
        self.stdout.write(checkpoint.text)
        done = "written to" if is_new else "already exists in"
        mailed = f", mailed to {len(mail_to)} partner{pluralize(len(mail_to))}" if mail_to else ""
        self.stdout.write(f"The checkpoint over {checkpoint.size} entries {done} {checkpoint.file}{mailed}")
        return 0

    def _mail(self, checkpoint: checkpoints.Checkpoint, address: str) -> None:
        """Send a separate message to each address, so that partners do not see each other."""
        message = build_email(
            subject=f"Checkpoint of the decision ledger: {checkpoint.size} entries",
            body=EMAIL_BODY.format(checkpoint),
            to=[address],
            # Only a checkpoint that the server took is recorded as sent, and a failure sets the exit status.
            connection=DirectEmailBackend(),
        )
        message.attach(checkpoint.file.name, checkpoint.text, "text/plain")
        for name, text in checkpoints.consistency_proofs(checkpoint, to=address):
            message.attach(name, text, "text/plain")
        message.send()
        checkpoints.record_emailed(checkpoint, to=address)

    def cosign(self, *, file: Path, **options: Any) -> int:
        try:
            text = bounded_readers.read_file(file, limits.MAX_CHECKPOINT_BYTES)
        except LimitError as error:
            raise CommandError(f"{file} {error}.", returncode=2) from error
        checkpoint, names = checkpoints.cosign(text)
        if not names and not checkpoint.signed_by:
            raise CommandError("The file has no valid signature from a key in CHECKPOINT_PARTNER_KEYS.", returncode=2)
        added = f"from {', '.join(names)}" if names else "none are new"
        self.stdout.write(f"{len(names)} signatures added to the checkpoint over {checkpoint.size} entries: {added}")
        return 0

    def key(self, **options: Any) -> int:
        key = checkpoints.get_or_create_key()
        self.stdout.write("Checkpoints are signed. Use this public key to verify them:")
        self.stdout.write(key.public)
        return 0


EMAIL_BODY = """\
Please keep this message. The checkpoint below is a fingerprint of the whole decision ledger as it is now. If anyone
changes an existing entry, the ledger will no longer match it.

{0.text}
To check a ledger with the attached file, save it and run:
python -m governance.verify EXPORT --checkpoint {0.size}.txt

If a proof is attached, you can check without the ledger that this checkpoint extends your earlier one:
python -m governance.verify --extends EARLIER.txt {0.size}.txt PROOF
"""
