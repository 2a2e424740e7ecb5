"""Every public page, by an address of the demonstration that shows it. Whoever adds a public template adds
an address here; the accessibility tests visit them all."""

from search.lib.dates import AcademicYear, today

LAST_YEAR = AcademicYear.of(today()).before

PUBLIC = [
    "/",
    "/accessibility/",
    "/contact/",
    "/help-now/",
    "/open-data/",
    "/account/login/",
    "/account/password/reset/",
    "/account/signup/",
    "/local-offer/",
    "/local-offer/search/?q=swimming+near+CV6",
    "/local-offer/whats-on/",
    "/local-offer/my-list/",
    "/local-offer/print/?need=autism&age=7&area=CV6&large=1",
    "/local-offer/comments/",
    "/local-offer/comments/1/",
    "/local-offer/comments/new/",
    "/local-offer/providers/",
    "/local-offer/providers/new/",
    "/local-offer/providers/claim/quiet-swim-with-hoist-and-pool-lift/",
    "/local-offer/coverage/",
    "/local-offer/short-breaks-statement/",
    "/local-offer/annual-report/",
    f"/local-offer/annual-report/{LAST_YEAR.slug}/",
    "/local-offer/guides/",
    "/local-offer/guides/sleep-and-eating/",
    "/local-offer/services/quiet-swim-with-hoist-and-pool-lift/",
    "/local-offer/guides/ask-for-an-ehc-needs-assessment/",
    "/strategies/",
    "/strategies/strategy/",
    "/strategies/action-plan/2026-27/",
    "/workshops/1/",
    "/plan/",
    "/plan/2024-25/6/",
    "/decisions/",
    "/decisions/4/",
    "/decisions/4/text/",
    "/meetings/",
    "/scrutiny/",
]

# Pages laid out like one of those, which have other things to say: where there is room for more than a phone shows, they
# look the same.
ALIKE = [
    "/privacy/",
    "/contact/?about=/local-offer/services/quiet-swim-with-hoist-and-pool-lift/",
    "/account/password/reset/done/",
    "/local-offer/search/",
    "/local-offer/search/?q=zzzz&literal=1",
    "/local-offer/search/?q=i+want+to+die",
    "/local-offer/search/?near=CV6+1AA&miles=3&sort=near",
    "/local-offer/search/?need=autism&age=7&near=CV6+1AA&miles=3#filters",
    "/local-offer/search/?q=swimming+zebra&near=nowhere&age=old",
    "/local-offer/whats-on/?when=weekend&near=CV6+1AA&miles=1&age=99",
    "/local-offer/print/",
    "/local-offer/my-list/?ids=00000000-0000-0000-0000-000000000000",
    "/local-offer/comments/?theme=quality",
    "/local-offer/comments/new/?service=quiet-swim-with-hoist-and-pool-lift",
    "/local-offer/providers/claim/sent/",
    "/local-offer/providers/sign-in/sent/",
    "/local-offer/services/straight-answers-free-independent-advice-about-send/",
    "/local-offer/services/applepip-childminding/",
    "/strategies/action-plan/",
    "/strategies/jsna/2024/",
    "/plan/2024-25/",
    "/strategies/sef/2024/",
    "/decisions/1/",
]

# Pages that say that something is not right, with the status they must have.
NOT_RIGHT = {
    "/no-such-page/": 404,
    "/local-offer/services/no-such-service/": 404,
    "/local-offer/services/the-corner-table-youth-cafe/": 410,
    "/local-offer/still-right/no-such-link/": 410,
    "/local-offer/providers/sign-in/no-such-link/": 410,
    "/decisions/no-such-decision/": 404,
    "/strategies/no-such-document/": 404,
}

# The screens of the admin that come with Wagtail; those of our own apps are added by the apps' tests.
ADMIN = [
    "/admin/",
    "/admin/pages/",
    "/admin/account/",
    "/admin/settings/cms/sitesettings/",
    "/admin/images/",
    "/admin/images/multiple/add/",
    "/admin/documents/",
    "/admin/documents/multiple/add/",
    "/admin/users/",
    "/admin/users/new/",
    "/admin/groups/",
    "/admin/groups/new/",
    "/admin/workflows/list/",
    "/admin/workflows/add/",
    "/admin/sites/",
    "/admin/redirects/add/",
    "/admin/reports/site-history/",
    "/admin/reports/workflow/",
    "/admin/reports/locked/",
    "/admin/collections/",
    "/account/2fa/",
    "/account/email/",
    "/account/password/change/",
    "/account/logout/",
]
