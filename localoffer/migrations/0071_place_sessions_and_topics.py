from django.db import migrations, models
from django.utils import timezone


def complete_places(apps, schema_editor):
    alias = schema_editor.connection.alias
    for name in ("Schedule", "HistoricalSchedule"):
        rows = apps.get_model("localoffer", name).objects.using(alias)
        rows.filter(time_check__has_key="is_extra", is_unsure=False).update(purpose="session")
    _add_topics(apps, alias)


def _add_topics(apps, alias):
    terms = apps.get_model("localoffer", "Term")._base_manager.using(alias)
    topic = terms.filter(vocabulary__code="topic", code="things-to-do", merged_into=None).first()
    if topic is None:
        return
    link_model = apps.get_model("localoffer", "ServiceTerm")
    links = link_model.objects.using(alias)
    history = apps.get_model("localoffer", "HistoricalServiceTerm").objects.using(alias)
    with_topic = links.filter(term__vocabulary__code="topic").values("service")
    places = apps.get_model("localoffer", "Service").objects.using(alias).filter(is_place_to_go=True)
    for key in list(places.exclude(pk__in=with_topic).values_list("pk", flat=True)):
        [link] = links.bulk_create([link_model(service_id=key, term=topic)])
        # The version has no user, so imports do not mistake it for an edit.
        history.create(
            id=link.pk,
            service_id=key,
            term_id=topic.pk,
            history_type="+",
            history_date=timezone.now(),
            history_change_reason="Topic added after an upgrade",
        )


class Migration(migrations.Migration):

    dependencies = [
        ('localoffer', '0070_other_names_help'),
    ]

    operations = [
        migrations.AddField(
            model_name='historicalschedule',
            name='purpose',
            field=models.CharField(blank=True, choices=[('opening_hours', 'Opening hours'), ('session', 'A session, for What’s on')], db_default='', default='', max_length=20, verbose_name='opening hours or a session'),
        ),
        migrations.AddField(
            model_name='schedule',
            name='purpose',
            field=models.CharField(blank=True, choices=[('opening_hours', 'Opening hours'), ('session', 'A session, for What’s on')], db_default='', default='', max_length=20, verbose_name='opening hours or a session'),
        ),
        migrations.AlterField(
            model_name='historicalservice',
            name='is_place_to_go',
            field=models.BooleanField(blank=True, default=None, null=True, verbose_name='place to go'),
        ),
        migrations.AlterField(
            model_name='service',
            name='is_place_to_go',
            field=models.BooleanField(blank=True, default=None, null=True, verbose_name='place to go'),
        ),
        migrations.RunPython(complete_places, migrations.RunPython.noop),
    ]
