"""The group, title and button of each of the editors' and moderators' tasks."""

from signpost.home.tasks import Group

LABELS = {
    "comment:unread": (Group.URGENT, "Read safeguarding referrals", "Read comments"),
    "comment:flagged": (Group.URGENT, "Read comments that may be a concern", "Read comments"),
    "changes:index?to_do=overdue": (Group.URGENT, "Send providers overdue answers", "Moderate changes"),
    "comment:overdue": (Group.URGENT, "Send overdue responses", "Write responses"),
    "comment:waiting": (Group.DUE_SOON, "Respond to families", "Write responses"),
    "comment:promised": (Group.DUE_SOON, "Report back on promised actions", "Record changes"),
    "comment:ring": (Group.DUE_SOON, "Phone families back", "View comments"),
    "alerts": (Group.URGENT, "Read safeguarding alerts", "Read alerts"),
    "messages": (Group.URGENT, "Read messages that may be a concern", "Read messages"),
    "crisis-contacts": (Group.DUE_SOON, "Check the helpline numbers", "Check contacts"),
    "crisis-contacts:overdue": (Group.DUE_SOON, "Check the helpline numbers", "Check contacts"),
    "local-numbers": (Group.URGENT, "Add the council’s urgent numbers", "Add numbers"),
    "safeguarding-mailbox": (Group.URGENT, "Add the safeguarding mailbox", "Add mailbox"),
    "changes:index?to_do=waiting": (Group.DUE_SOON, "Moderate providers’ changes", "Moderate changes"),
    "changes:index?to_do=seen": (Group.HOUSEKEEPING, "Check changes that are already live", "Check changes"),
    "moved-page": (Group.DUE_SOON, "Check a page that has moved", "Edit page"),
    "role": (Group.DUE_SOON, "Choose who is responsible", "Assign role"),
    "calls": (Group.HOUSEKEEPING, "Contact providers", "View providers"),
    "imports": (Group.HOUSEKEEPING, "Apply or discard imports", "Review imports"),
    "print": (Group.DUE_SOON, "Post printed copies", "View requests"),
    "schoolterm:confirm": (Group.HOUSEKEEPING, "Update school term dates", "Check dates"),
    "schoolterm:add": (Group.URGENT, "Add the next school term dates", "Add dates"),
    "report": (Group.DUE_SOON, "Update a statutory publication", "Open publication"),
    "coverage": (Group.HOUSEKEEPING, "Fill gaps in the Local Offer", "Open checklist"),
    "listing:secrets": (Group.URGENT, "Remove confidential details", "Edit listings"),
    "listing:danger": (Group.URGENT, "Identify crisis services", "Check listings"),
    "listing:flagged": (Group.DUE_SOON, "Check reported problems", "Check listings"),
    "listing:times": (Group.DUE_SOON, "Give clubs their dates", "Check times"),
    "listing:access": (Group.DUE_SOON, "Confirm venues’ facilities", "Check access"),
    "listing:links": (Group.HOUSEKEEPING, "Fix links in listings", "Fix links"),
    "listing:hidden": (Group.DUE_SOON, "Restore hidden listings", "Check listings"),
    "listing:unconfirmed": (Group.HOUSEKEEPING, "Recheck older listings", "Check listings"),
    "listing:waits": (Group.DUE_SOON, "Update waiting times", "Update waits"),
    "listing:availability": (Group.HOUSEKEEPING, "Recheck spaces", "Check listings"),
    "listing:people": (Group.HOUSEKEEPING, "Ask contacts for consent", "View listings"),
    "listing:suspended": (Group.HOUSEKEEPING, "Review suspensions", "Review listings"),
    "listing:never": (Group.HOUSEKEEPING, "Confirm unchecked listings", "Check listings"),
    "listing:unmapped": (Group.HOUSEKEEPING, "Map imported categories", "View listings"),
    "listing:nowhere": (Group.HOUSEKEEPING, "Give listings a topic", "Edit listings"),
    "listing:gone": (Group.HOUSEKEEPING, "Check services that may have closed", "Check listings"),
    "guide:review": (Group.HOUSEKEEPING, "Review older guides", "Review guides"),
    "webhooks": (Group.DUE_SOON, "Restart data sharing", "View webhooks"),
}

# The tasks that count work whose date has passed. The weekly email lists them as late.
OVERDUE = frozenset(
    {
        "changes:index?to_do=overdue",
        "comment:overdue",
        "comment:promised",
        "crisis-contacts:overdue",
        "report",
        "listing:unconfirmed",
        "guide:review",
    }
)
