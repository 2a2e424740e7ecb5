"""The ledger actions that take text out of public view."""

REMOVALS = frozenset(
    {"withholding.made", "membership.name_withheld", "erasure.made", "item.closed", "paper.closed", "submission.closed"}
)
