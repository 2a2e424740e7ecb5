from django.utils import timezone

from governance.core.ledger import chain
from governance.core.ledger.actors import Command
from governance.core.ledger.serializers import subject_of
from governance.models import ErasureRequest
from governance.models.hiding.versions import versions_of
from governance.privacy.erasure import scope as erasure_scope


def request_missed_versions() -> None:
    """Reopen each erasure that left a record's earlier versions, as releases 1 to 4 did.

    They are already hidden from the public. A second officer checks them, because erasure cannot be undone.
    """
    requests = ErasureRequest.objects.exclude(basis=ErasureRequest.Basis.RETENTION)
    for done in requests.filter(state=ErasureRequest.State.DONE):
        earlier = [subject for subject in versions_of(done.subject).earlier if subject not in done.left]
        missed = [subject_of(row) for row in erasure_scope.filter_erasable(earlier, done.part)]
        is_reopened = requests.filter(subject__in=earlier, part=done.part, pk__gt=done.pk).exists()
        if not missed or is_reopened or requests.filter(subject=missed[-1], part=done.part).exists():
            continue
        request = ErasureRequest(
            subject=missed[-1],
            part=done.part,
            basis=done.basis,
            reason=f"Signpost reopened erasure request {done.pk}, which missed this earlier version.",
            asked_by=done.asked_by,
            asked_at=timezone.now(),
        )
        with chain.write_transaction():
            chain.save_with_entry(request, action="erasure.asked", by=Command("set_up"))
