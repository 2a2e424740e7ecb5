"""What is the same for all that is asked while one question is answered is found out once: what it would find with less is asked
for many times. Nothing is kept beyond the answer, since it may be what a family typed."""

from collections.abc import Callable, Collection, Hashable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from functools import wraps
from typing import Any, ParamSpec, TypeVar

Asked = ParamSpec("Asked")
Answer = TypeVar("Answer")

# What was found out so far, by function and arguments.
_known: ContextVar[dict[Hashable, Any] | None] = ContextVar("found_out", default=None)


@contextmanager
def while_answering() -> Iterator[None]:
    """Until this ends, functions that are `once_an_answer` keep what they return."""
    before = _known.set({})
    try:
        yield
    finally:
        _known.reset(before)


def once_an_answer(function: Callable[Asked, Answer]) -> Callable[Asked, Answer]:
    """`function`, which is called for the same arguments once `while_answering`, and otherwise for each use."""

    @wraps(function)
    def known(*arguments: Asked.args, **named: Asked.kwargs) -> Answer:
        found = _known.get()
        if found is None:
            return function(*arguments, **named)
        asked = (function, arguments, *named.items())
        if asked not in found:
            found[asked] = function(*arguments, **named)
        answer: Answer = found[asked]
        return answer

    return known


def each_once_an_answer(
    function: Callable[[Collection[str]], dict[str, Answer]],
) -> Callable[[Collection[str]], dict[str, Answer]]:
    """`function`, which tells something of many texts together and leaves out those of which there is nothing to tell: it
    is called for each text once `while_answering`."""

    @wraps(function)
    def known(texts: Collection[str]) -> dict[str, Answer]:
        found = _known.get()
        if found is None:
            return function(texts)
        told: dict[str, Answer | None] = found.setdefault(function, {})
        if unknown := set(texts) - told.keys():
            told |= dict.fromkeys(unknown) | function(unknown)
        return {text: answer for text in texts if (answer := told[text]) is not None}

    return known
