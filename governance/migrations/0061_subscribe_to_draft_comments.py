from django.db import migrations


def subscribe(apps, schema_editor):
    """Turn on comment notifications for those who started, saved or opened an edition that is not yet approved.

    Wagtail stored "off" for anyone who opened the editor, so a stored "off" was not their choice.
    """
    alias = schema_editor.connection.alias
    editions = apps.get_model("governance", "Edition")._base_manager.using(alias)
    edits = apps.get_model("wagtailcore", "PageLogEntry")._base_manager.using(alias)
    subscriptions = apps.get_model("wagtailcore", "PageSubscription")._base_manager.using(alias)
    users = subscriptions.model._meta.get_field("user").related_model._base_manager.using(alias)

    drafts = editions.filter(state__in=["drafting", "in_governance"], page__isnull=False)
    subscriptions.filter(page__in=drafts.values("page")).update(comment_notifications=True)
    for page_id, owner_id in drafts.values_list("page", "page__owner"):
        editor_ids = edits.filter(page_id=page_id, action="wagtail.edit").values_list("user", flat=True)
        for user_id in users.filter(pk__in={owner_id, *editor_ids}).values_list("pk", flat=True):
            subscriptions.get_or_create(page_id=page_id, user_id=user_id, defaults={"comment_notifications": True})


class Migration(migrations.Migration):
    dependencies = [
        ("governance", "0060_item_condition"),
        ("wagtailcore", "0097_baselogentry_uuid_action_timestamp_indexes"),
    ]

    operations = [migrations.RunPython(subscribe, migrations.RunPython.noop)]
