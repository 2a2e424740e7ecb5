"""Mark the answers that reviewers can already read as sent.

This is apart from the new columns, because PostgreSQL cannot alter a table and change its rows in one transaction.
"""

from django.db import migrations


def mark_as_sent(apps, schema_editor):
    comments = apps.get_model("governance", "ConsultationComment").objects.using(schema_editor.connection.alias)
    shown = comments.filter(consultation__answers_sent_on__isnull=False).exclude(status__in=("held", "withdrawn"))
    for comment in shown.select_related("consultation"):
        answers = list(comment.themes.filter(is_removed=False).exclude(response_type=""))
        if answers:
            comment.sent_themes.add(*answers)
            comment.answer_sent_on = comment.consultation.answers_sent_on
            comment.save(update_fields=["answer_sent_on"])


class Migration(migrations.Migration):
    dependencies = [("governance", "0078_sent_answers")]

    operations = [migrations.RunPython(mark_as_sent, migrations.RunPython.noop)]
