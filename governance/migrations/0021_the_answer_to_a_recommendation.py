"""What an executive answers to scrutiny has a place of its own. Until now it stood where it is said how far an action is,
which wrote over it: what was answered before stands in the histories."""

from django.db import migrations, models
from django.utils import timezone


def take_over(apps, schema_editor):
    """Each answer as it was last given, entered by this migration."""
    from governance.ledger import actors
    from governance.ledger import serializers as ledger_serializers
    from governance.ledger import chain

    actor = actors.reference(actors.Migration("governance.0021"))
    actions, lines, withheld = (
        apps.get_model("governance", name).objects for name in ("MeetingAction", "HistoricalMeetingAction", "Withholding")
    )
    with actors.acting(actor):
        for action in actions.exclude(answered_on=None).filter(answer=""):
            # Words that are withheld where they stand would be public again elsewhere.
            if withheld.filter(subject=f"meetingaction:{action.pk}", part="progress", lifted_at=None).exists():
                continue
            answered = lines.filter(id=action.pk, history_change_reason="action.answered").order_by("history_id").last()
            action.answer = answered.progress if answered else action.progress
            if action.progress == action.answer:
                action.progress = ""
            action.save()
            columns = {field.attname: getattr(action, field.attname) for field in action._meta.concrete_fields}
            reason = "action.answer_taken_over"
            lines.create(**columns, history_type="~", history_date=timezone.now(), history_change_reason=reason)
            [(subject, row)] = ledger_serializers.rows(actions.filter(pk=action.pk))
            chain.append(actor=actor, action=reason, subject=subject, payload={"row": row})


class Migration(migrations.Migration):
    dependencies = [("governance", "0020_where_a_name_means_somebody")]

    operations = [
        migrations.AddField(
            model_name=name, name="answer", field=models.TextField(blank=True, help_text="Word for word.")
        )
        for name in ("meetingaction", "historicalmeetingaction")
    ] + [migrations.RunPython(take_over, migrations.RunPython.noop)]
