"""The errors raised by search actions and backends."""

from collections.abc import Mapping

from signpost.errors import BaseActionError, ErrorDetail


class SearchError(BaseActionError, ValueError):
    """A search action cannot be carried out. The message is for people, and the code identifies the cause."""

    def __init__(self, message: str, code: str = "invalid") -> None:
        super().__init__(message)
        self.code = code
        self.reasons = [ErrorDetail(message, code)]


class ClusterUnavailableError(SearchError):
    """A cluster request failed. The message gives the error type and status, and never the query.

    `is_about_the_question` is true when the cluster is healthy but rejected this particular query.
    """

    def __init__(self, message: str, *, is_about_the_question: bool = False) -> None:
        super().__init__(message, code="query_rejected" if is_about_the_question else "cluster_unavailable")
        self.is_about_the_question = is_about_the_question


class DocumentsRejectedError(SearchError):
    """The cluster rejected some documents and indexed the other `indexed`. `rejected` has the reasons, keyed by (source, id)."""

    def __init__(self, rejected: Mapping[tuple[str, str], str], indexed: int) -> None:
        super().__init__("The search cluster rejected some documents.", code="documents_rejected")
        self.rejected = rejected
        self.indexed = indexed
