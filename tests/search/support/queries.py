"""Run a query through the whole search pipeline."""

from urllib.parse import urlencode

from django.http import QueryDict

from search.lib.request_cache import request_cache_scope
from search.pipeline.parameters import read_parameters
from search.pipeline.run import execute_search


@request_cache_scope()
def run_search(query, **parameters):
    request = read_parameters(QueryDict(urlencode({"q": query, **parameters}))).request
    return execute_search(request, relevant_only=True)


def find_ids(query, **parameters):
    return [hit.id for hit in run_search(query, **parameters).result.hits]
