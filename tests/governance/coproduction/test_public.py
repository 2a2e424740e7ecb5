"""The public co-production page, and what it must not show."""

from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse

from governance.approvals.actions import submit
from governance.coproduction import actions, selectors
from governance.coproduction import public as views
from governance.coproduction.consultations.actions import consultations
from governance.coproduction.consultations.selectors import tagged_themes
from governance.core.ledger import chain
from governance.models import Access
from governance.rules.types import Privacy
from tests.factories import governance as making
from tests.governance.coproduction.consultations.support import consultation_details
from tests.governance.support import approval_rounds, officers, plans
from tests.governance.support.public_pages import history_url

PAGE = "/have-your-say/you-said-we-did/"
PRIVATE = Privacy(access=Access.NOT_FOR_PUBLICATION, closed_reason="Commercial terms.")


def public_url(edition):
    return reverse("governance:coproduction", args=[edition.document.slug, edition.slug])


def part_url(edition):
    return f"{PAGE}#edition-{edition.pk}"


def respond(cast, theme, **link):
    actions.respond_to_theme(theme=theme, response_type="did", response="We set a target.", by=cast.lead, **link)


def test_an_unsubmitted_draft_has_no_public_record(client, edition, theme):
    assert client.get(public_url(edition)).status_code == 404
    assert edition.title not in client.get(PAGE).text


def test_a_submitted_draft_shows_engagements_and_answered_themes_only(client, cast, edition, theme):
    respond(cast, theme, section="What we will do")
    actions.save_theme(edition=edition, title="Unanswered", you_said="Not yet.", by=cast.lead)
    approval_rounds.submit(cast, edition)

    shown = officers.words(client.get(PAGE))

    assert "You said Waits are &lt;too&gt; long. Raised by Families We did We set a target." in shown
    assert "Families Survey" in shown
    assert "It is not approved yet." in shown
    assert "Unanswered" not in shown
    assert part_url(edition) in client.get(history_url(edition)).text


def test_one_page_has_the_strategies_and_the_local_offer_and_the_old_pages_lead_to_it(client, cast, edition, theme):
    approval_rounds.submit(cast, edition)

    page = client.get(PAGE).text

    assert f'id="edition-{edition.pk}"' in page
    assert 'id="local-offer"' in page
    assert f'href="{PAGE}"' in client.get("/have-your-say/").text.split("<main")[1].split("</main")[0]
    assert client.get(public_url(edition)).url == part_url(edition)
    assert client.get("/local-offer/comments/?theme=quality").url == f"{PAGE}?theme=quality"


def test_an_approved_edition_and_its_record_link_to_each_other(client, cast, edition, theme):
    respond(cast, theme, section="What we will do")
    approval_rounds.adopt(cast, edition)

    assert f'href="{edition.get_absolute_url()}#:~:text=What%20we%20will%20do"' in client.get(PAGE).text
    assert part_url(edition) in client.get(history_url(edition)).text


def test_a_plan_action_is_linked_only_once_its_plan_is_approved(cast, edition, theme):
    action = plans.draft_plan(cast).action
    respond(cast, theme, action=action)
    assert views.build_responses(selectors.get_themes(edition))[0].action is None

    approval_rounds.adopt(cast, action.priority.year.edition)

    assert views.build_responses(selectors.get_themes(edition))[0].action == action


def test_a_private_drafts_record_is_hidden_from_the_public_other_officers_and_the_ledger_export(
    client, cast, lead, edition, theme, tmp_path
):
    submit.submit_edition(
        edition=edition,
        route=cast.route,
        by=cast.lead,
        privacy=PRIVATE,
        public_title="A plan",
        engagement_reason="Urgent.",
    )
    outsider = officers.signed_in(making.board("Schools Forum").clerk, role="Governance officer")
    record_url = reverse("governance_admin:edition-people", args=[edition.pk])
    chain.export(tmp_path / "ledger.jsonl")

    assert client.get(public_url(edition)).status_code == 404
    assert edition.title not in client.get(PAGE).text
    assert not selectors.public_editions().exists()
    assert lead.get(record_url, follow=True).status_code == 200
    assert outsider.get(reverse("coproduction_admin:answer", args=[edition.pk])).status_code == 404
    assert "Waits are" not in outsider.get(record_url).text
    assert "Waits are" not in outsider.get(reverse("governance_admin:record", args=["feedbacktheme", theme.pk])).text
    exported = (tmp_path / "ledger.jsonl").read_text()
    assert "Waits are" not in exported
    assert "Urgent." not in exported


def test_the_records_queries_do_not_grow_with_the_editions(cast):
    def count_after_adopting(slug):
        edition = approval_rounds.draft(cast, slug=slug)
        theme = actions.save_theme(edition=edition, title="Waiting", you_said="Waits are long.", by=cast.lead)
        respond(cast, theme, section="What we will do")
        approval_rounds.adopt(cast, edition)
        views.list_public_records()
        with CaptureQueriesContext(connection) as queries:
            records = views.list_public_records()
        assert all(record.responses[0].section_url for record in records)
        return len(records), sum("cms_tableversion" not in query["sql"] for query in queries)

    count_after_adopting("2030")
    (few, for_few), (more, for_more) = count_after_adopting("2031"), count_after_adopting("2032")

    assert (few, more) == (2, 3)
    assert for_more == for_few


def test_a_consultations_themes_come_with_the_groups_that_raised_them(cast, edition, theme, django_assert_num_queries):
    consultation = consultations.create_consultation(edition=edition, by=cast.lead, **consultation_details())
    comment = consultation.comments.create(token="a", section=1, text="Raw", public_text="Slow.", status="approved")
    comment.themes.add(theme)
    themes = list(tagged_themes(consultation))

    with django_assert_num_queries(0):
        assert [tagged.raised_by for tagged in themes] == [["Families"]]
