"""Open consultations on the home page, the strategy's page and the guides for their topics."""

import pytest

from governance.coproduction.consultations.actions import consultations
from governance.coproduction.consultations.public.open_consultations import list_for_topics
from governance.core.redaction.actions import withhold
from governance.models import Post, Withholding
from localoffer.models import GuideIndexPage, GuidePage, GuideTerm, Term
from tests.factories.governance import council_officer
from tests.governance.coproduction.consultations.support import consultation_details
from tests.governance.support.approval_rounds import submit

pytestmark = pytest.mark.django_db

TRAVEL = "travel-and-transport"


def is_invited(client, url, consultation):
    return f'href="{consultation.get_absolute_url()}"' in client.get(url).text


def test_the_home_page_invites_from_the_first_day_to_the_last(client, cast, edition, days_later):
    later = consultations.create_consultation(edition=edition, by=cast.lead, **consultation_details(8, 9))

    for day, is_open in ((7, False), (8, True), (9, True), (10, False)):
        days_later(day)
        assert is_invited(client, "/", later) is is_open


def test_a_redacted_consultation_leaves_the_home_page(client, consultation):
    assert is_invited(client, "/", consultation)

    withhold(subject=consultation, ground=Withholding.Ground.PERSONAL, by=council_officer(Post.MONITORING_OFFICER))

    assert not is_invited(client, "/", consultation)


def test_the_strategy_links_to_the_consultation_and_its_draft_until_it_is_cancelled(client, cast, consultation):
    submit(cast, consultation.edition)
    url = consultation.edition.document.get_absolute_url()
    assert is_invited(client, url, consultation)
    assert consultation.pin.html.strip() in client.get(url).text

    consultations.cancel_consultation(consultation=consultation, reason="Wrong draft", by=cast.lead)

    assert consultation.get_absolute_url() not in client.get(url).text


def test_the_lead_officer_chooses_the_topics_whose_guides_invite(client, lead, consultation):
    travel = Term.objects.of("topic").get(code=TRAVEL)
    taxis = Term.objects.create(vocabulary=travel.vocabulary, parent=travel, name="Taxis")
    guide = GuidePage(title="Taxis", summary="By taxi.", body="Book early.", terms=[GuideTerm(term=taxis)])
    GuideIndexPage.objects.get().add_child(instance=guide)
    assert not is_invited(client, guide.address, consultation)
    edit_url = f"/admin/consultations/{consultation.pk}/edit/"

    lead.post(edit_url, consultation_details() | {"topic_codes": [TRAVEL]})

    assert lead.get(edit_url).context["form"]["topic_codes"].value() == [TRAVEL]
    assert is_invited(client, guide.address, consultation)
    assert list_for_topics(["things-to-do"]) == []


def test_a_consultation_follows_its_topic_when_that_is_merged(cast, consultation):
    consultations.update_consultation(
        consultation=consultation, by=cast.lead, topic_codes=[TRAVEL], **consultation_details()
    )

    Term.objects.filter(code=TRAVEL).update(merged_into=Term.objects.of("topic").get(code="things-to-do"))

    assert list_for_topics(["things-to-do"]) == [consultation]
