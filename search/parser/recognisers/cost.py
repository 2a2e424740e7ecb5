"""Recognise costs: "free", "under a tenner", "parents don't pay"."""

import re
from collections.abc import Iterator
from dataclasses import dataclass

from search.parser.negation import consume_if_affirmed
from search.parser.tokens import Span, TokenStream

_SUMS = {
    "fiver": 5,
    "tenner": 10,
    "five": 5,
    "ten": 10,
    "two": 2,
    "three": 3,
    "four": 4,
    "eight": 8,
    "twenty": 20,
    "couple": 2,
    "few": 3,
    "a": 1,
}

_IN_FIGURES = r"£\d+(?:\.\d+)?|\d+(?:\.\d+)? ?(?:pounds?|quid|squid|gbp)|\b[2-9][059] ?(?:p|pence)"
_IN_WORDS = (
    r"(?:a |(?:a )?couple of |(?:a )?few )quid|(?:five|ten|two|three|four|eight|twenty) (?:pounds?|quid)"
    r"|(?:a )?(?:fiver|tenner)"
)
_SUM = rf"(?:{_IN_FIGURES}|{_IN_WORDS})"


_WILL_NOT_SPEND = (
    r"(?:dont|doesnt|cant|not|no|never) (?:(?:want|afford|able|looking) )?(?:to )?(?:(?:spend|pay|cost|be) )?"
)
_AT_MOST = r"under|less than|below|up to|max|no more than|at most|for about|for|about|around|only"
_AFTER_SUM = r"(?: or (?:less|under)| max(?:imum)?| a (?:week|time|session|go)| each)"
_UNDER = re.compile(
    rf"(?:\b(?:(?:{_WILL_NOT_SPEND})?(?:more than|over)|{_AT_MOST}) )?(?P<sum>{_SUM}){_AFTER_SUM}?(?!\w)"
)


_ACCOMPANYING_ADULT = r"(?:parents?|mums?|dads?|carers?|adults?|grown ups?|companions?|helpers?|pas?|i)"
_CARER_DOES_NOT_PAY = (
    rf"{_ACCOMPANYING_ADULT} (?:do|does|can|could)?n?o?t? ?(?:have to |need to )?(?:dont|doesnt|not|never|wont) "
    r"(?:have to )?pay"
)
_CARER_GOES_FREE = (
    r"(?:carers?|companions?|helpers?|adults?|parents?|pa)s? "
    r"(?:goes?|go|going|get in|gets in|come|comes|enter|is|are)? ?(?:in )?free"
)
_FREE_FOR_CARER = (
    r"free (?:for|entry for|ticket for|place for) (?:a |the |my )?(?:carers?|companions?|helpers?|pa|adults?|parents?)"
)
_CARER_TICKET = r"free carers?(?: ticket| place| entry)?s?|(?:carer|companion) tickets?"
_CARER = re.compile(rf"\b(?:{_CARER_DOES_NOT_PAY}|{_CARER_GOES_FREE}|{_FREE_FOR_CARER}|{_CARER_TICKET})\b")


_OTHER_FREE_THING = (
    r"(?:school|transport|taxi|nursery|childcare|hours|time|bus|places? at nursery|from|prescription|travel"
    r"|swim lessons? at school|sheet|fall|kick|meal|meals|spirit)"
)
_IS_FREE = r"(?:for |totally |completely |that are |thats |which is )?free(?: of (?:charge|cost))?"
_NO_COST = r"no (?:cost|charge|fee|money)"
_SKINT = r"(?:im |were )?(?:skint|brassic)(?= .*\b(?:to do|activit|club|days? out))"
_NOTHING_TO_PAY = (
    r"cost(?:s|ing)? nothing|(?:dont|doesnt|not|without) (?:having to )?(?:cost anything|pay(?:ing)?)|nothing to pay"
    r"|wont cost(?! (?:too |much|a |the |an ))"
)
_FREE = re.compile(rf"(?<!\bstep )\b(?:{_IS_FREE}|{_NO_COST}|{_SKINT}|{_NOTHING_TO_PAY})\b(?! {_OTHER_FREE_THING}\b)")


_LOW_COST = r"cheap(?:er|est)?|low cost|affordable|inexpensive"
_NOT_EXPENSIVE = r"(?:not|isnt|not too|nothing too|not that) (?:too )?(?:expensive|dear|pricey)"
_ON_A_BUDGET = r"(?:on|on a) (?:a )?budget"
_DOES_NOT_COST_MUCH = (
    r"(?:doesnt|dont|wont|not) cost (?:too )?(?:much|a lot|the earth|a fortune|a bomb|an arm and a leg)"
    r"|(?:doesnt|wont) break the bank"
)
_NOT_MUCH_MONEY = (
    r"(?:havent|have not|havent got|dont have|not got|not) (?:got )?(?:much|a lot of|loads of|lots of) (?:money|cash)"
)
_MONEY_IS_TIGHT = r"(?:money|cash)(?:s| is)? (?:is )?(?:tight|short)"
_CHEAP = re.compile(
    rf"\b(?:{_LOW_COST}|{_NOT_EXPENSIVE}|{_ON_A_BUDGET}|{_DOES_NOT_COST_MUCH}|{_NOT_MUCH_MONEY}|{_MONEY_IS_TIGHT})\b"
)


_NOT_QUALIFIED = r"(?<!\bnot )(?<!\blonger )(?<!\bfeel )(?<!\btax )(?<!\ds )(?<!\bcarer )(?<!\bcarers )(?<!\bsiblings )"
_TO_USE = r" to (?:use|join|attend|come|borrow|families|everyone|all|parents)\b"
_FOR_EVERYONE = r" for (?:families|everyone|all|parents|carers|children|disabled)\b"
_THING_OFFERED = (
    r"(?:and|sessions?|service|advice|support|drop|workshops?|helpline|courses?|clubs?|groups?|activities|help|places?"
    r"|confidential|online|phone)"
)
# A provider's wording for "free for everyone", as opposed to free for infants, carers or parking.
_FREE_IN_LISTING = re.compile(
    rf"{_NOT_QUALIFIED}\bfree(?: of charge\b|{_TO_USE}|{_FOR_EVERYONE}| {_THING_OFFERED}\b|$)"
    r"|\b(?:no (?:cost|charge|fee)|nothing to pay)\b"
)

_PRICE = re.compile(r"£(\d+(?:\.\d+)?)(?= (?:a|an|per|each|for) |$)")


@dataclass(frozen=True, slots=True)
class Cost:
    """A `cost` code, which also covers anything cheaper. It is empty for a limit above the highest band."""

    span: Span
    code: str


def find_costs(stream: TokenStream) -> Iterator[Cost]:
    """Consume every cost in the query, and yield those that are not negated ("not free")."""
    for code, pattern in (("carer_free", _CARER), ("free", _FREE), ("under_10", _CHEAP)):
        for _, span in stream.find(pattern):
            if consume_if_affirmed(stream, span):
                yield Cost(span, code)
    for match, span in stream.find(_UNDER):
        stream.take(span)
        code = _code(match["sum"])
        # An amount by itself may be a benefit or a debt.
        if code or match[0] != match["sum"]:
            yield Cost(span, code)


def _code(text: str) -> str:
    """Return the lowest price band that covers an amount, or "" if none does."""
    digits = re.search(r"\d+(?:\.\d+)?", text)
    amount = float(digits[0]) if digits else next(sum_ for word, sum_ in _SUMS.items() if word in text.split())
    if re.search(r"\d ?(?:p|pence)$", text):
        amount /= 100
    if amount == 0:
        return "free"
    if amount <= 5:
        return "under_5"
    if amount <= 10:
        return "under_10"
    return ""


def price(stream: TokenStream) -> tuple[str, ...]:
    """Return the `cost` codes for a sentence of a listing."""
    if sums := [float(amount) for amount in _PRICE.findall(stream.line) if float(amount)]:
        return tuple(code for code, limit in (("under_5", 5), ("under_10", 10)) if min(sums) < limit)
    return ("free", "under_5", "under_10") if _FREE_IN_LISTING.search(stream.line) else ()
