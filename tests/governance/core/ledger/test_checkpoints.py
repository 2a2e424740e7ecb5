"""Checkpoints, signatures, and inclusion proofs for downloaded decisions."""

import base64
import contextlib
import json
import re
import stat
from pathlib import Path

import pytest
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from django.core import mail
from django.core.exceptions import ImproperlyConfigured
from django.core.management import CommandError, call_command
from django.db import transaction
from django.urls import reverse

from governance import verify
from governance.audit import integrity
from governance.bodies.actions import registers
from governance.core.ledger import chain, checkpoints, merkle
from governance.models import Access, AgendaItem, Body, Decision, LedgerEntry, Withholding
from tests.factories.governance import BY, decide, item, record, settle
from tests.governance.core.ledger.support import execute_without_triggers, export_ledger
from tests.governance.support.checkpoints import format_checkpoint_line


@pytest.fixture(scope="module")
def module_data(submitted_edition_data):
    """A recorded decision on the edition."""
    agenda_item = item(submitted_edition_data["send_board"], submitted_edition_data["submission"])
    return submitted_edition_data | {
        "item": agenda_item,
        "decision": record(submitted_edition_data["send_board"], agenda_item),
    }


def command(capsys, *arguments):
    """Run the ledger command and return its exit status and output lines."""
    status = 0
    try:
        call_command("ledger", *map(str, arguments))
    except SystemExit as end:
        status = end.code
    except CommandError as error:
        return error.returncode, [str(error)]
    return status, capsys.readouterr().out.splitlines()


def download_record(client, decision):
    return client.get(reverse("governance:decision-json", args=[decision.pk])).content


def findings(data, held=None, keys=()):
    return verify.check_record(data, held, list(keys))[0]


def append_entry():
    with transaction.atomic():
        return chain.append(actor="command:tests", action="test", subject="test:1", payload={})


class TestIssue:
    def test_format(self, decision, settings):
        checkpoint, is_new = checkpoints.issue()

        hashes = [bytes.fromhex(each) for each in LedgerEntry.objects.order_by("seq").values_list("hash", flat=True)]
        root = base64.b64encode(verify.merkle_root(hashes)).decode()
        assert is_new
        assert checkpoint.text == f"127.0.0.1:8000/ledger\n{len(hashes)}\n{root}\n\n"
        assert checkpoint.file == Path(settings.DATA_DIR) / "checkpoints" / f"{len(hashes)}.txt"
        assert checkpoint.file.read_text() == checkpoint.text

    def test_unchanged_ledger_reuses_checkpoint(self, decision, capsys):
        first, second = command(capsys, "checkpoint"), command(capsys, "checkpoint")
        count = LedgerEntry.objects.count()

        assert [status for status, _ in (first, second)] == [0, 0]
        assert first[1][-1] == f"The checkpoint over {count} entries written to {checkpoints.latest().file}"
        assert second[1][-1] == f"The checkpoint over {count} entries already exists in {checkpoints.latest().file}"
        assert "\n".join(second[1][:3]) in checkpoints.latest().text
        assert len(list(checkpoints.folder().glob("*"))) == 1

    def test_later_checkpoint_extends_earlier(self, decision, tmp_path):
        earlier, _ = checkpoints.issue()
        append_entry()
        later, is_new = checkpoints.issue()
        data = export_ledger(tmp_path)

        assert is_new
        assert later.size == earlier.size + 1
        assert checkpoints.latest() == later
        held = [verify.Checkpoint(each.text.encode()) for each in (earlier, later)]
        assert verify.check_extension(*held, data, [])[0] == []
        assert verify.check(data, held[0]).findings == []
        checkpoints.record_emailed(earlier, to="clerk@icb.example")
        ((_, proof),) = checkpoints.consistency_proofs(later, to="clerk@icb.example")
        assert verify.check_extension(*held, proof.encode(), [])[0] == []

    def test_rewritten_ledger_is_rejected(self, decision, capsys):
        checkpoint, _ = checkpoints.issue()
        last = LedgerEntry.objects.order_by("-seq").first()
        execute_without_triggers(
            "governance_ledgerentry", "UPDATE governance_ledgerentry SET hash = %s WHERE seq = %s", "f" * 64, last.seq
        )

        status, lines = command(capsys, "checkpoint")

        message = f"The first {checkpoint.size} entries do not match their checkpoint."
        assert (status, lines) == (2, [message])
        assert message in integrity.verify().problems

    def test_truncated_ledger_is_rejected(self, decision):
        checkpoint, _ = checkpoints.issue()
        execute_without_triggers(
            "governance_ledgerpayload", "DELETE FROM governance_ledgerpayload WHERE entry_id = %s", checkpoint.size
        )
        execute_without_triggers(
            "governance_ledgerentry", "DELETE FROM governance_ledgerentry WHERE seq = %s", checkpoint.size
        )

        with pytest.raises(checkpoints.InconsistentLedgerError, match="has been truncated"):
            checkpoints.issue()
        assert any("has been truncated" in problem for problem in integrity.verify().problems)

    def test_ledger_with_gap_is_rejected(self, decision):
        cut, _ = append_entry().seq, append_entry()
        execute_without_triggers(
            "governance_ledgerpayload", "DELETE FROM governance_ledgerpayload WHERE entry_id = %s", cut
        )
        execute_without_triggers("governance_ledgerentry", "DELETE FROM governance_ledgerentry WHERE seq = %s", cut)

        with pytest.raises(checkpoints.InconsistentLedgerError, match=f"Entry {cut} is missing"):
            checkpoints.issue()

    def test_damaged_file_is_reported(self, decision):
        checkpoint, _ = checkpoints.issue()
        checkpoint.file.write_text("something else")

        assert integrity.verify().problems == (
            f"The checkpoint over {checkpoint.size} entries is damaged and cannot be read.",
        )
        assert checkpoints.latest() is None


class TestDecisionProof:
    def test_download_verifies(self, client, decision):
        checkpoint, _ = checkpoints.issue()

        data = download_record(client, decision)

        problems, verdict = verify.check_record(data, verify.Checkpoint(checkpoint.text.encode()), [])
        assert problems == []
        assert f"decision {decision.pk} says what was entered" in verdict

    def test_verifies_against_the_line_in_older_minutes(self, client, decision, tmp_path, capsys):
        line = format_checkpoint_line()
        append_entry()
        checkpoints.issue()
        record = tmp_path / "record.json"
        checks = ["--record", str(record), "--checkpoint", line]

        record.write_bytes(download_record(client, decision))
        assert verify.main(checks) == verify.EXIT_UNREADABLE
        query = re.search(r"\?checkpoint=\d+", capsys.readouterr().out)[0]

        record.write_bytes(client.get(reverse("governance:decision-json", args=[decision.pk]) + query).content)
        assert verify.main(checks) == verify.EXIT_OK
        wrapped = f"{line[:-20]}\n{line[-20:]}".replace(" ", "\n")
        assert verify.main([*checks[:-1], wrapped]) == verify.EXIT_OK
        other = line.replace("ledger ", "ledger 1", 1)
        assert verify.main([*checks[:-1], other]) != verify.EXIT_OK

    def test_no_proof_for_checkpoint_that_does_not_cover_entry(self, client, decision):
        checkpoints.issue()
        url = reverse("governance:decision-json", args=[decision.pk])

        proven = {size: "proof" in client.get(url, {"checkpoint": size}).json() for size in ("0", "9" * 18)}
        no_number = {size: "proof" in client.get(url, {"checkpoint": size}).json() for size in ("all", "-1", "²")}

        assert not any(proven.values()), proven
        assert all(no_number.values()), no_number

    def test_page_links_to_verifier(self, client, decision):
        page = client.get(decision.get_absolute_url()).content.decode()

        program = reverse("governance:verifier")
        assert program in page
        assert b"".join(client.get(program).streaming_content) == Path(verify.__file__).read_bytes()

    def test_every_decision_on_route_verifies(self, client, send_board, wellbeing, edition, decision):
        settle(send_board, decision)
        decide(wellbeing, edition)
        checkpoints.issue()

        proven = [findings(download_record(client, each)) for each in Decision.records.all()]

        assert proven == [[], []]

    def test_verifies_immediately_after_recording(self, client, decision):
        data = download_record(client, decision)
        download = json.loads(data)

        assert findings(data) == []
        assert download["record"] == download["entry"]["hash"]
        assert download["proof"]["index"] == download["entry"]["seq"] - 1
        assert download["proof"]["checkpoint"] == checkpoints.latest().text
        append_entry()
        assert json.loads(download_record(client, decision)) == download  # the same checkpoint still covers it

    def test_altered_download_is_detected(self, client, decision):
        checkpoints.issue()
        record = json.loads(download_record(client, decision))

        fields = ("id", "title", "body", "meeting_date", "outcome", "wording", "basis", "quorum", "fingerprint")
        assert [each for each in fields if not findings(json.dumps(record | {each: "otherwise"}).encode())] == []

    def test_download_keeps_former_body_name(self, client, decision):
        checkpoints.issue()
        body = Body.objects.get(pk=decision.body_id)
        body.name = "SEND and AP Partnership Board"
        registers.save_record(row=body, by=BY)

        data = download_record(client, decision)

        assert json.loads(data)["body"] == "SEND Board"
        assert findings(data) == []

    def test_tampered_row_is_detected(self, client, decision):
        checkpoints.issue()
        execute_without_triggers("governance_decision", "UPDATE governance_decision SET wording = 'No.'")

        assert findings(download_record(client, decision)) == [
            "Its text under “wording” differs from what was entered."
        ]

    def test_withheld_payload_is_omitted(self, client, send_board, decision):
        checkpoints.issue()
        with chain.write_transaction():
            withholding = Withholding(
                subject=f"decision:{decision.pk}",
                part="reasons",
                ground=Withholding.Ground.PERSONAL,
                withheld_at=decision.recorded_at,
                withheld_by=send_board.clerk,
            )
            chain.save_with_entry(withholding, action="withholding.made", by=BY)

        record = json.loads(download_record(client, decision))

        assert record["entry"]["withheld"] == "Personal data"
        assert "payload" not in record["entry"]
        with pytest.raises(verify.UnreadableError, match=r"what it says is withheld \(Personal data\)"):
            findings(json.dumps(record).encode())

    def test_request_does_not_rehash_entries(self, client, decision, monkeypatch):
        checkpoints.issue()
        append_entry()
        checkpoints.issue()
        hashed = []
        monkeypatch.setattr(merkle, "leaf_hash", hashed.append)

        assert findings(download_record(client, decision)) == []
        assert hashed == []

    def test_tree_cache_is_rebuilt_after_rollback(self, decision):
        checkpoints.issue()
        with contextlib.suppress(ZeroDivisionError), transaction.atomic():
            append_entry()
            checkpoints.issue()
            raise ZeroDivisionError
        checkpoints.latest().file.unlink()
        append_entry()

        checkpoint, _ = checkpoints.issue()

        hashes = [bytes.fromhex(each) for each in LedgerEntry.objects.order_by("seq").values_list("hash", flat=True)]
        assert checkpoint.root == verify.merkle_root(hashes)


def test_export_omits_private_payloads_and_verifies(send_board, item, decision, tmp_path):
    closed = AgendaItem.objects.get(pk=item.pk)
    closed.access = Access.EXEMPT
    with chain.write_transaction():
        chain.save_with_entry(closed, action="item.closed", by=BY)
    data = export_ledger(tmp_path)

    withheld = {
        entry["subject"]
        for entry in map(json.loads, data.splitlines()[:-1])
        if entry.get("withheld", "").startswith("Exempt")
    }

    papers = {f"paper:{paper.pk}" for paper in closed.papers.all()}
    assert withheld == {f"agendaitem:{item.pk}", f"decision:{decision.pk}", *papers}
    assert decision.wording.encode() not in data
    assert verify.check(data).findings == []
    assert integrity.verify().is_whole


class TestKey:
    def test_key_is_created_once_with_private_permissions(self, decision, capsys, settings):
        first, second = command(capsys, "key"), command(capsys, "key")

        file = Path(settings.DATA_DIR) / "checkpoint_key"
        assert first == second
        assert first[0] == 0
        assert stat.S_IMODE(file.stat().st_mode) == 0o600
        assert file.read_text().strip() not in "".join(first[1])
        assert verify.Key(first[1][-1]).name == "127.0.0.1:8000/ledger"

    def test_key_signs_checkpoints(self, client, decision):
        unsigned, _ = checkpoints.issue()
        key = verify.Key(checkpoints.get_or_create_key().public)
        signed, is_new = checkpoints.issue()

        assert unsigned.signed_by == []
        assert is_new
        assert signed.signed_by == ["127.0.0.1:8000/ledger"]
        assert signed.text.startswith(unsigned.text)
        assert key.signed(verify.Checkpoint(signed.text.encode())) is True
        assert findings(download_record(client, decision), keys=[key]) == []
        assert checkpoints.issue() == (signed, False)

    def test_key_from_settings(self, decision, settings):
        """The published example of golang.org/x/mod/sumdb/note."""
        settings.CHECKPOINT_KEY = "PRIVATE+KEY+PeterNeumann+c74f20a3+AYEKFALVFGyNhPJEMzD1QIDr+Y7hfZx09iUvxdXHKDFz"

        assert checkpoints.site_key().public == "PeterNeumann+c74f20a3+ARpc2QcUPDhMQegwxbzhKqiBfsVkmqq/LDE4izWy10TW"
        assert (
            checkpoints.site_key().signature(
                "If you think cryptography is the answer to your problem,\nthen you don't know what your problem is.\n"
            )
            == "— PeterNeumann x08go/ZJkuBS9UG/SffcvIAQxVBtiFupLLr8pAcElZInNIuGUgYN1FFYC2pZSNXgKvqfqdngotpRZb6KE6RyyBwJnAM=\n"
        )
        assert checkpoints.issue()[0].signed_by == ["PeterNeumann"]

    def test_invalid_key_is_rejected_without_echoing_it(self, decision, settings, capsys):
        settings.CHECKPOINT_KEY = "PRIVATE+KEY+council+00000000+c2VjcmV0"

        status, lines = command(capsys, "checkpoint")

        assert status == 2
        assert "c2VjcmV0" not in lines[0]

    def test_invalid_partner_key_is_rejected(self, decision, settings):
        settings.CHECKPOINT_PARTNER_KEYS = ["nobody"]

        with pytest.raises(ImproperlyConfigured, match="CHECKPOINT_PARTNER_KEYS"):
            checkpoints.partner_keys()


class TestPartner:
    @pytest.fixture
    def icb(self, settings):
        """A partner key that is configured on the site."""
        private = Ed25519PrivateKey.from_private_bytes(b"\x07" * 32)
        number = checkpoints._key_id("icb.example/witness", private.public_key().public_bytes_raw())
        key = checkpoints.SigningKey("icb.example/witness", private)
        assert key.number == number
        settings.CHECKPOINT_PARTNER_KEYS = [key.public]
        return key

    def test_partner_signature_is_stored(self, decision, icb, tmp_path, capsys):
        checkpoints.get_or_create_key()
        checkpoint, _ = checkpoints.issue()
        file = tmp_path / "signed.txt"
        file.write_text(checkpoint.text + icb.signature(verify.Checkpoint(checkpoint.text.encode()).body))

        first, again = command(capsys, "cosign", file), command(capsys, "cosign", file)

        assert [first[0], again[0]] == [0, 0]
        assert first[1][-1].startswith("1 signatures added")
        assert again[1][-1].startswith("0 signatures added")
        assert checkpoints.latest().signed_by == ["127.0.0.1:8000/ledger", "icb.example/witness"]
        assert checkpoints.latest().text == file.read_text()

    def test_unknown_signature_is_rejected(self, decision, icb, tmp_path, capsys):
        checkpoint, _ = checkpoints.issue()
        stranger = checkpoints.SigningKey("stranger.example", Ed25519PrivateKey.generate())
        file = tmp_path / "signed.txt"
        file.write_text(checkpoint.text + stranger.signature(verify.Checkpoint(checkpoint.text.encode()).body))

        assert command(capsys, "cosign", file)[0] == 2
        assert checkpoints.latest() == checkpoint

    def test_foreign_checkpoint_is_rejected(self, decision, icb, tmp_path, capsys):
        checkpoint, _ = checkpoints.issue()
        body = verify.Checkpoint(checkpoint.text.encode()).body.replace("127.0.0.1", "127.0.0.2")
        file = tmp_path / "signed.txt"
        file.write_text(body + "\n" + icb.signature(body))

        assert command(capsys, "cosign", file)[0] == 2
        assert command(capsys, "cosign", tmp_path / "missing")[0] == 2

    def test_email_includes_checkpoint_and_consistency_proof(self, decision, capsys):
        command(capsys, "checkpoint", "--mail-to", "clerk@icb.example")
        earlier = checkpoints.latest()
        mail.outbox.clear()
        append_entry()
        command(capsys, "checkpoint")  # issued but not emailed
        append_entry()

        status, lines = command(
            capsys, "checkpoint", "--mail-to", "clerk@icb.example", "--mail-to", "forum@parents.example"
        )

        assert status == 0
        assert lines[-1].endswith(", mailed to 2 partners")
        assert [message.to for message in mail.outbox] == [["clerk@icb.example"], ["forum@parents.example"]]
        message = mail.outbox[0]
        assert checkpoints.latest().text in message.body
        attached = {name: content for name, content, _ in message.attachments}
        assert attached[f"{earlier.size + 2}.txt"] == checkpoints.latest().text
        held = [verify.Checkpoint(each.text.encode()) for each in (earlier, checkpoints.latest())]
        proof = attached[f"{earlier.size}-{earlier.size + 2}.proof.txt"].encode()
        assert verify.check_extension(*held, proof, [])[0] == []
        assert not any(name in message.body for name in ("Clerk", "Chair", "decision:"))
