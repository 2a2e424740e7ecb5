"""Add the table of decisions' states. `migrate` fills it afterwards (see `decisions/signal_handlers.py`)."""

from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("governance", "0089_stored_priorities")]

    operations = [
        # The columns keep their names.
        migrations.SeparateDatabaseAndState(
            state_operations=[
                migrations.RenameField("decision", "decided_on", "first_decided_on"),
                migrations.RenameField("decision", "shortfalls", "first_shortfalls"),
                migrations.AlterField(
                    "decision",
                    "first_decided_on",
                    models.DateField(
                        "decision date",
                        db_column="decided_on",
                        null=True,
                        help_text="Blank if the source gives no exact date.",
                    ),
                ),
                migrations.AlterField(
                    "decision",
                    "first_shortfalls",
                    models.JSONField("shortfalls", db_column="shortfalls", default=list, blank=True),
                ),
            ]
        ),
        migrations.CreateModel(
            name="DecisionState",
            fields=[
                (
                    "decision",
                    models.OneToOneField(
                        "governance.decision", models.PROTECT, primary_key=True, related_name="current", serialize=False
                    ),
                ),
                (
                    "status",
                    models.CharField(
                        choices=[
                            ("current", "current"),
                            ("replaced", "replaced"),
                            ("moot", "moot"),
                            ("corrected", "corrected since"),
                            ("rescinded", "rescinded since"),
                            ("sent_back", "not implemented: sent back to be decided again"),
                        ],
                        max_length=10,
                    ),
                ),
                ("version", models.ForeignKey("governance.decision", models.PROTECT, related_name="+")),
                ("is_void", models.BooleanField()),
                ("is_sent_back", models.BooleanField()),
                ("settled_at", models.DateTimeField(null=True)),
                ("undone_at", models.DateTimeField(null=True)),
                ("decided_on", models.DateField(null=True)),
                ("shortfalls", models.JSONField()),
                ("original_date", models.DateField(null=True)),
                (
                    "amended_under",
                    models.ForeignKey("governance.decision", models.PROTECT, null=True, related_name="+"),
                ),
            ],
        ),
        migrations.AlterModelOptions(
            name="decision",
            options={
                "default_manager_name": "records",
                "ordering": [models.F("current__decided_on").desc(nulls_last=True), "-pk"],
            },
        ),
        migrations.AlterModelManagers(name="decision", managers=[("records", models.Manager())]),
    ]
