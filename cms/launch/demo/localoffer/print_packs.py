"""Demo print requests: one waiting and one sent."""

from datetime import date, timedelta

from localoffer.models import PaperRequest, Term


def load(day: date) -> None:
    autism = Term.objects.get(vocabulary__code="need", code="autism")
    PaperRequest.objects.create(
        received_on=day - timedelta(days=2),
        way=PaperRequest.Way.PHONE,
        words="Clubs for a boy of 9 who is autistic, in large print.",
        need=autism,
        age=9,
        large_print=True,
        send_to="Invented Person, 1 Example Street",
    )
    PaperRequest.objects.create(
        received_on=day - timedelta(days=20),
        way=PaperRequest.Way.LIBRARY,
        words="Everything for children under 5, to lay out in the library.",
        age=4,
        sent_on=day - timedelta(days=18),
        send_to="Invented Library, 2 Example Street",
    )
