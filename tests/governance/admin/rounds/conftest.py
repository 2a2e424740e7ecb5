"""The screens share the feature's fixtures."""

from tests.governance.rounds.conftest import module_data, plan, send, sent_emails

__all__ = ["module_data", "plan", "send", "sent_emails"]
