from django.db import migrations


def take_over(apps, schema_editor):
    """How long each class of record is kept comes into the ledger, as it is now."""
    from governance.ledger import actors
    from governance.ledger import serializers as ledger_serializers
    from governance.ledger import chain

    actor = actors.reference(actors.Migration("governance.0014"))
    for subject, row in ledger_serializers.rows(apps.get_model("governance", "RetentionRule").objects.order_by("pk")):
        chain.append(actor=actor, action="retentionrule.taken_over", subject=subject, payload={"row": row})


class Migration(migrations.Migration):

    dependencies = [
        ("governance", "0013_taken_off_and_private_from_the_start"),
    ]

    operations = [
        migrations.RunPython(take_over, migrations.RunPython.noop),
    ]
