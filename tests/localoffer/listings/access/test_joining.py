import pytest

from localoffer.listings.access.joining import find_statements


def read(text):
    return {statement.question: " ".join(statement.answer) for statement in find_statements(text)}


@pytest.mark.parametrize(
    ("text", "answers"),
    [
        ("Booking essential", {"booking": "book_first"}),
        ("Bring socks. PRE-BOOKING IS REQUIRED via our website!", {"booking": "book_first"}),
        ("Places are limited so please book in advance", {"booking": "book_first"}),
        ("No need to book, just turn up", {"booking": "turn_up"}),
        ("You don’t need to book", {"booking": "turn_up"}),
        ("Booking not required", {"booking": "turn_up"}),
        ("No booking needed", {"booking": "turn_up"}),
        ("Waiting list at present", {"spaces": "waiting_list"}),
        ("FULL - ring Jo", {"spaces": "full"}),
        ("The group is currently full", {"spaces": "full"}),
        ("No spaces available", {"spaces": "full"}),
        ("There is no waiting list", {"spaces": "available"}),
        ("Referral needed", {"referral": "any_professional"}),
        ("Referral from a GP or school required", {"referral": "school gp"}),
        ("By referral only", {"referral": "any_professional"}),
        ("no referral needed", {"referral": "self"}),
        ("You do not need a referral", {"referral": "self"}),
        ("No booking or referral needed", {"booking": "turn_up", "referral": "self"}),
        ("Referral needed? No", {"referral": "self"}),
        ("Booking essential; no waiting list", {"booking": "book_first", "spaces": "available"}),
    ],
)
def test_plain_statement_is_answered(text, answers):
    assert read(text) == answers


@pytest.mark.parametrize(
    "text",
    [
        "Booking essential in the holidays",
        "On Saturdays, booking essential",
        "Booking essential?",
        "Booking is not always required",
        "You cannot just turn up",
        "No need to book, but ring first",
        "There may be a waiting list",
        "Support for families on the waiting list",
        "We do not have a waiting list for juniors",
        "Waiting list closed",
        "Beginners: waiting list",
        "Referral needed from a GP, nurse or school",
        "Not full at present",
        "Disabled parking spaces available",
        "Referral needed from a paediatrician",
        "No GP referral needed",
        "GP referral needed? No",
        "No booking fee",
        "A full day of books, in a quiet place",
    ],
)
def test_anything_else_gets_no_answer(text):
    assert not any(read(text).values())
