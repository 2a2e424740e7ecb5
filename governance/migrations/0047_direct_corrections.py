from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('governance', '0046_removed_papers'),
    ]

    operations = [
        migrations.RemoveConstraint(
            model_name='decision',
            name='one_first_decision_an_item',
        ),
        migrations.AddConstraint(
            model_name='decision',
            constraint=models.UniqueConstraint(condition=models.Q(('replaces__isnull', True), models.Q(('kind', 'correction'), _negated=True)), fields=('agenda_item',), name='one_first_decision_an_item'),
        ),
    ]
