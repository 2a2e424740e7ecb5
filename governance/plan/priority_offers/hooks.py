"""Register the button in a strategy's editor."""

from wagtail import hooks

from governance.plan.priority_offers import admin

hooks.register("after_edit_page", admin.add_to_draft)
