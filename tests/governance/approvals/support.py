"""The details of a sample workshop."""

from datetime import date

HELD_ON = date(2025, 3, 11)
WORKSHOP_DETAILS = {
    "held_on": HELD_ON,
    "organisations": "NHS\n\n Parent carer forum \nNHS",
    "shared_priorities": "Early help",
}
