"""A body keeps the names it had. Those of bodies that were renamed before stand in their histories."""

from itertools import pairwise

from django.db import migrations, models
from django.utils import timezone


def take_over(apps, schema_editor):
    """Each earlier name until the day it was changed, entered by this migration."""
    from governance.ledger import actors
    from governance.ledger import serializers as ledger_serializers
    from governance.ledger import chain

    actor = actors.reference(actors.Migration("governance.0018"))
    bodies, lines = (apps.get_model("governance", name).objects for name in ("Body", "HistoricalBody"))
    with actors.acting(actor):
        for body in bodies.all():
            former = []
            for before, after in pairwise(lines.filter(id=body.pk).order_by("history_id")):
                until = timezone.localdate(after.history_date).isoformat()
                if before.name != after.name and until not in [each["until"] for each in former]:
                    former.append({"name": before.name, "until": until})
            if not former:
                continue
            body.former_names = former
            body.save()
            columns = {field.attname: getattr(body, field.attname) for field in body._meta.concrete_fields}
            lines.create(**columns, history_type="~", history_date=timezone.now(), history_change_reason="body.taken_over")
            [(subject, row)] = ledger_serializers.rows(bodies.filter(pk=body.pk))
            chain.append(actor=actor, action="body.taken_over", subject=subject, payload={"row": row})


class Migration(migrations.Migration):
    dependencies = [("governance", "0017_who_answers_for_a_body")]

    operations = [
        migrations.AddField(
            model_name=name,
            name="former_names",
            field=models.JSONField(blank=True, default=list, editable=False),
        )
        for name in ("body", "historicalbody")
    ] + [migrations.RunPython(take_over, migrations.RunPython.noop)]
