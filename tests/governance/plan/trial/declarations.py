"""A pytest plugin that changes the declarations as a developer would, before Django reads them."""

from django.db.models.signals import class_prepared

from governance.action_statuses import AMBER, STATUSES, ActionStatus

STATUSES["paused"] = ActionStatus("Paused", AMBER, 45, "paused", "paused|on hold")


def replace_detail_fields(sender, **kwargs):
    if sender.__name__ == "PlanAction":
        # Existing columns stand in for a new text field and a new date field.
        sender.DETAIL_FIELDS = ("own_reference", "reminded_on")


class_prepared.connect(replace_detail_fields)
