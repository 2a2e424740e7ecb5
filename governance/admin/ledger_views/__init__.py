"""The shared base for governance list, add and edit screens. `docs/contributing.md` has a recipe."""

from governance.admin.ledger_views.viewset import FormScreen, LedgerViewSet

__all__ = ["FormScreen", "LedgerViewSet"]
