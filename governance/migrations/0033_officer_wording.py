"""Reword verbose names, help text and choice labels. No table or stored value changes."""

import django.db.models.deletion
from django.conf import settings
from django.db import migrations, models

from signpost.database import migration_batches


class Migration(migrations.Migration):
    dependencies = [
        ("governance", "0032_consultations"),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migration_batches.AlterState(
            state_operations=[
                migrations.AlterModelOptions(
                    name="boardstagetask",
                    options={"verbose_name": "approval stage"},
                ),
                migrations.AlterModelOptions(
                    name="historicalpassage",
                    options={
                        "get_latest_by": ("history_date", "history_id"),
                        "ordering": ("-history_date", "-history_id"),
                        "verbose_name": "historical approval round",
                        "verbose_name_plural": "historical approval rounds",
                    },
                ),
                migrations.AlterModelOptions(
                    name="historicalplanneddecision",
                    options={
                        "get_latest_by": ("history_date", "history_id"),
                        "ordering": ("-history_date", "-history_id"),
                        "verbose_name": "historical forward plan entry",
                        "verbose_name_plural": "historical forward plan entrys",
                    },
                ),
                migrations.AlterModelOptions(
                    name="historicalroute",
                    options={
                        "get_latest_by": ("history_date", "history_id"),
                        "ordering": ("-history_date", "-history_id"),
                        "verbose_name": "historical approval route",
                        "verbose_name_plural": "historical approval routes",
                    },
                ),
                migrations.AlterModelOptions(
                    name="historicalterms",
                    options={
                        "get_latest_by": ("history_date", "history_id"),
                        "ordering": ("-history_date", "-history_id"),
                        "verbose_name": "historical terms of reference",
                        "verbose_name_plural": "historical terms of reference",
                    },
                ),
                migrations.AlterModelOptions(
                    name="historicalwithholding",
                    options={
                        "get_latest_by": ("history_date", "history_id"),
                        "ordering": ("-history_date", "-history_id"),
                        "verbose_name": "historical redaction",
                        "verbose_name_plural": "historical redactions",
                    },
                ),
                migrations.AlterModelOptions(
                    name="historicalworkitem",
                    options={
                        "get_latest_by": ("history_date", "history_id"),
                        "ordering": ("-history_date", "-history_id"),
                        "verbose_name": "historical work programme item",
                        "verbose_name_plural": "historical work programme items",
                    },
                ),
                migrations.AlterModelOptions(
                    name="keptfile",
                    options={"ordering": ["name"], "verbose_name": "file"},
                ),
                migrations.AlterModelOptions(
                    name="override",
                    options={"ordering": ["-at"], "verbose_name": "separation of duties override"},
                ),
                migrations.AlterModelOptions(
                    name="passage",
                    options={"ordering": ["edition", "number"], "verbose_name": "approval round"},
                ),
                migrations.AlterModelOptions(
                    name="pin",
                    options={"ordering": ["-pinned_at"], "verbose_name": "submitted version"},
                ),
                migrations.AlterModelOptions(
                    name="pinnedfile",
                    options={"ordering": ["name"], "verbose_name": "submitted attachment"},
                ),
                migrations.AlterModelOptions(
                    name="planneddecision",
                    options={"ordering": ["decide_from", "pk"], "verbose_name": "forward plan entry"},
                ),
                migrations.AlterModelOptions(
                    name="route",
                    options={"verbose_name": "approval route"},
                ),
                migrations.AlterModelOptions(
                    name="terms",
                    options={
                        "ordering": ["body", "valid_from"],
                        "verbose_name": "terms of reference",
                        "verbose_name_plural": "terms of reference",
                    },
                ),
                migrations.AlterModelOptions(
                    name="withholding",
                    options={"ordering": ["-withheld_at"], "verbose_name": "redaction"},
                ),
                migrations.AlterModelOptions(
                    name="workitem",
                    options={"ordering": ["body", "wanted_by", "pk"], "verbose_name": "work programme item"},
                ),
                migrations.AlterField(
                    model_name="agendaitem",
                    name="closed_reason",
                    field=models.TextField(
                        blank=True,
                        help_text="The public interest test, or the partnership’s own reason.",
                        verbose_name="reason for exemption",
                    ),
                ),
                migrations.AlterField(
                    model_name="agendaitem",
                    name="exempt_paragraph",
                    field=models.PositiveSmallIntegerField(
                        blank=True, help_text="Paragraph 1 to 7 of Schedule 12A, Part 1.", null=True
                    ),
                ),
                migrations.AlterField(
                    model_name="agendaitem",
                    name="presented_by",
                    field=models.CharField(blank=True, help_text="The presenter’s job title.", max_length=200),
                ),
                migrations.AlterField(
                    model_name="agendaitem",
                    name="public_summary",
                    field=models.TextField(
                        blank=True,
                        help_text="A summary without the exempt information (Local Government Act 1972, section 100C(2)).",
                    ),
                ),
                migrations.AlterField(
                    model_name="agendaitem",
                    name="public_title",
                    field=models.CharField(
                        blank=True, help_text="A title that does not disclose the exempt information.", max_length=255
                    ),
                ),
                migrations.AlterField(
                    model_name="agendaitem",
                    name="recommendation",
                    field=models.TextField(blank=True),
                ),
                migrations.AlterField(
                    model_name="agendaitem",
                    name="state",
                    field=models.CharField(
                        choices=[("listed", "On the agenda"), ("taken_off", "Removed from the agenda")],
                        default="listed",
                        max_length=10,
                    ),
                ),
                migrations.AlterField(
                    model_name="agendaitem",
                    name="taken_at",
                    field=models.TimeField(
                        blank=True,
                        help_text="Used to work out who was present for the item.",
                        null=True,
                        verbose_name="time taken",
                    ),
                ),
                migrations.AlterField(
                    model_name="agendaitem",
                    name="urgent_reason",
                    field=models.TextField(
                        blank=True,
                        help_text="Why the chair accepts the item without notice (Local Government Act 1972, section 100B(4)(b)).",
                        verbose_name="reason for urgency",
                    ),
                ),
                migrations.AlterField(
                    model_name="appointment",
                    name="valid_from",
                    field=models.DateField(verbose_name="start date"),
                ),
                migrations.AlterField(
                    model_name="appointment",
                    name="valid_to",
                    field=models.DateField(blank=True, null=True, verbose_name="end date"),
                ),
                migrations.AlterField(
                    model_name="attendance",
                    name="arrived_at",
                    field=models.TimeField(
                        blank=True,
                        help_text="Leave blank if present from the start.",
                        null=True,
                        verbose_name="arrived",
                    ),
                ),
                migrations.AlterField(
                    model_name="attendance",
                    name="left_at",
                    field=models.TimeField(
                        blank=True, help_text="Leave blank if present until the end.", null=True, verbose_name="left"
                    ),
                ),
                migrations.AlterField(
                    model_name="body",
                    name="about",
                    field=models.TextField(
                        blank=True, help_text="One sentence, shown to the public.", verbose_name="description"
                    ),
                ),
                migrations.AlterField(
                    model_name="body",
                    name="how_to_attend",
                    field=models.TextField(
                        blank=True, help_text="How the public can attend, ask a question or request another format."
                    ),
                ),
                migrations.AlterField(
                    model_name="body",
                    name="modern_gov_id",
                    field=models.PositiveIntegerField(blank=True, null=True, verbose_name="Modern.gov committee ID"),
                ),
                migrations.AlterField(
                    model_name="body",
                    name="official_record",
                    field=models.CharField(
                        choices=[("here", "In Signpost"), ("elsewhere", "In another system, such as Modern.gov")],
                        default="here",
                        help_text="Where the signed minutes are held.",
                        max_length=10,
                    ),
                ),
                migrations.AlterField(
                    model_name="body",
                    name="official_record_url",
                    field=models.URLField(blank=True, verbose_name="official record URL"),
                ),
                migrations.AlterField(
                    model_name="callin",
                    name="answer",
                    field=models.TextField(
                        blank=True,
                        help_text="Why the call-in is invalid, or the resolution of the meeting that heard it.",
                        verbose_name="outcome",
                    ),
                ),
                migrations.AlterField(
                    model_name="callin",
                    name="state",
                    field=models.CharField(
                        choices=[
                            ("received", "Received"),
                            ("refused", "Not valid"),
                            ("accepted", "Called in"),
                            ("upheld", "Decision upheld"),
                            ("referred_back", "Referred back to the decision-maker"),
                            ("to_council", "Referred to full Council"),
                        ],
                        default="received",
                        max_length=15,
                        verbose_name="status",
                    ),
                ),
                migrations.AlterField(
                    model_name="condition",
                    name="discharging",
                    field=models.CharField(
                        choices=[("body", "The body"), ("chair", "The chair"), ("officer", "A named officer")],
                        default="body",
                        max_length=10,
                        verbose_name="discharged by",
                    ),
                ),
                migrations.AlterField(
                    model_name="condition",
                    name="due_on",
                    field=models.DateField(blank=True, null=True, verbose_name="due date"),
                ),
                migrations.AlterField(
                    model_name="condition",
                    name="owner_title",
                    field=models.CharField(
                        blank=True,
                        help_text="Shown to the public instead of a name.",
                        max_length=200,
                        verbose_name="owner’s job title",
                    ),
                ),
                migrations.AlterField(
                    model_name="condition",
                    name="state",
                    field=models.CharField(
                        choices=[("open", "Open"), ("met", "Met"), ("lapsed", "Lapsed")],
                        default="open",
                        max_length=10,
                        verbose_name="status",
                    ),
                ),
                migrations.AlterField(
                    model_name="condition",
                    name="suspensive",
                    field=models.BooleanField(
                        default=False,
                        help_text="The edition cannot proceed until this condition is met.",
                        verbose_name="must be met first",
                    ),
                ),
                migrations.AlterField(
                    model_name="confirmation",
                    name="manner",
                    field=models.CharField(
                        choices=[
                            ("chair", "The chair signs in to confirm"),
                            ("link", "The chair confirms using a one-time link"),
                            ("sheet", "A second officer confirms against the signed sheet"),
                        ],
                        default="chair",
                        max_length=10,
                        verbose_name="sign-off method",
                    ),
                ),
                migrations.AlterField(
                    model_name="decision",
                    name="alternatives",
                    field=models.TextField(blank=True, verbose_name="alternative options considered"),
                ),
                migrations.AlterField(
                    model_name="decision",
                    name="casting_vote",
                    field=models.BooleanField(help_text="Whether the chair used a casting vote.", null=True),
                ),
                migrations.AlterField(
                    model_name="decision",
                    name="closed_reason",
                    field=models.TextField(blank=True, verbose_name="reason for exemption"),
                ),
                migrations.AlterField(
                    model_name="decision",
                    name="date_stated",
                    field=models.CharField(
                        blank=True,
                        help_text="Used if the source gives no exact date.",
                        max_length=50,
                        verbose_name="approximate date",
                    ),
                ),
                migrations.AlterField(
                    model_name="decision",
                    name="decided_on",
                    field=models.DateField(
                        help_text="Blank if the source gives no exact date.", null=True, verbose_name="decision date"
                    ),
                ),
                migrations.AlterField(
                    model_name="decision",
                    name="effective_on",
                    field=models.DateField(
                        help_text="If blank, the decision takes effect on the earliest permitted date.",
                        null=True,
                        verbose_name="effective date",
                    ),
                ),
                migrations.AlterField(
                    model_name="decision",
                    name="pin",
                    field=models.ForeignKey(
                        null=True,
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="decisions",
                        to="governance.pin",
                        verbose_name="submitted version",
                    ),
                ),
                migrations.AlterField(
                    model_name="decision",
                    name="public_wording",
                    field=models.TextField(blank=True, verbose_name="public summary"),
                ),
                migrations.AlterField(
                    model_name="decision",
                    name="wording",
                    field=models.TextField(verbose_name="resolution"),
                ),
                migrations.AlterField(
                    model_name="document",
                    name="kind",
                    field=models.CharField(
                        choices=[
                            ("strategy", "Strategy"),
                            ("jsna", "Joint Strategic Needs Assessment (JSNA)"),
                            ("sef", "Self-evaluation framework (SEF)"),
                            ("action_plan", "Action plan"),
                            ("terms", "Terms of reference"),
                            ("statement", "Statement"),
                            ("local_offer_report", "Local Offer annual report"),
                            ("short_breaks", "Short breaks statement"),
                        ],
                        max_length=20,
                        verbose_name="type",
                    ),
                ),
                migrations.AlterField(
                    model_name="document",
                    name="review_months",
                    field=models.PositiveSmallIntegerField(
                        blank=True, help_text="In months.", null=True, verbose_name="review cycle"
                    ),
                ),
                migrations.AlterField(
                    model_name="document",
                    name="slug",
                    field=models.SlugField(max_length=100, unique=True),
                ),
                migrations.AlterField(
                    model_name="document",
                    name="summary",
                    field=models.TextField(blank=True, help_text="One sentence, shown to the public."),
                ),
                migrations.AlterField(
                    model_name="edition",
                    name="effective_on",
                    field=models.DateField(
                        blank=True, help_text="Leave blank if not known.", null=True, verbose_name="in force from"
                    ),
                ),
                migrations.AlterField(
                    model_name="edition",
                    name="excerpt",
                    field=models.TextField(
                        blank=True, help_text="A quotation from the source, if the full text is not held."
                    ),
                ),
                migrations.AlterField(
                    model_name="edition",
                    name="period",
                    field=models.CharField(
                        blank=True,
                        help_text="The period that the edition covers, for example “2019 to 2022”.",
                        max_length=100,
                    ),
                ),
                migrations.AlterField(
                    model_name="edition",
                    name="period_ends",
                    field=models.DateField(blank=True, null=True, verbose_name="end date"),
                ),
                migrations.AlterField(
                    model_name="edition",
                    name="provenance",
                    field=models.CharField(
                        blank=True,
                        choices=[
                            ("", "Created in Signpost"),
                            ("paper", "From a public paper"),
                            ("invented", "Invented for the demonstration"),
                        ],
                        default="",
                        max_length=10,
                    ),
                ),
                migrations.AlterField(
                    model_name="edition",
                    name="review_by",
                    field=models.DateField(blank=True, null=True, verbose_name="review date"),
                ),
                migrations.AlterField(
                    model_name="edition",
                    name="slug",
                    field=models.SlugField(max_length=100),
                ),
                migrations.AlterField(
                    model_name="edition",
                    name="source",
                    field=models.CharField(
                        blank=True, help_text="The paper that this record was taken from.", max_length=300
                    ),
                ),
                migrations.AlterField(
                    model_name="edition",
                    name="state",
                    field=models.CharField(
                        choices=[
                            ("drafting", "Drafting"),
                            ("in_governance", "Awaiting approval"),
                            ("adopted", "Adopted"),
                            ("in_force", "In force"),
                            ("superseded", "Superseded"),
                            ("lapsed", "Lapsed"),
                            ("withdrawn", "Withdrawn"),
                            ("rejected", "Rejected"),
                        ],
                        default="drafting",
                        max_length=20,
                        verbose_name="status",
                    ),
                ),
                migrations.AlterField(
                    model_name="edition",
                    name="title_stated",
                    field=models.BooleanField(default=True, help_text="Untick if the source gives no title."),
                ),
                migrations.AlterField(
                    model_name="erasurerequest",
                    name="answer",
                    field=models.TextField(blank=True, verbose_name="reason for refusal"),
                ),
                migrations.AlterField(
                    model_name="erasurerequest",
                    name="answered_at",
                    field=models.DateTimeField(blank=True, null=True, verbose_name="date decided"),
                ),
                migrations.AlterField(
                    model_name="erasurerequest",
                    name="asked_at",
                    field=models.DateTimeField(verbose_name="date requested"),
                ),
                migrations.AlterField(
                    model_name="erasurerequest",
                    name="basis",
                    field=models.CharField(
                        choices=[
                            ("person", "Request by the data subject (UK GDPR, article 17)"),
                            ("retention", "Retention period ended (UK GDPR, article 5(1)(e))"),
                            ("unlawful", "Unlawful processing (UK GDPR, article 17(1)(d))"),
                            ("court", "A court order"),
                        ],
                        max_length=15,
                    ),
                ),
                migrations.AlterField(
                    model_name="erasurerequest",
                    name="part",
                    field=models.CharField(
                        blank=True,
                        help_text="Leave blank to erase all the text in the record.",
                        max_length=50,
                        verbose_name="field",
                    ),
                ),
                migrations.AlterField(
                    model_name="erasurerequest",
                    name="reason",
                    field=models.TextField(help_text="The reason is retained, so do not repeat the data to be erased."),
                ),
                migrations.AlterField(
                    model_name="erasurerequest",
                    name="state",
                    field=models.CharField(
                        choices=[("asked", "Awaiting second officer"), ("done", "Erased"), ("refused", "Refused")],
                        default="asked",
                        max_length=10,
                        verbose_name="status",
                    ),
                ),
                migrations.AlterField(
                    model_name="erasurerequest",
                    name="subject",
                    field=models.CharField(db_index=True, max_length=100, verbose_name="record"),
                ),
                migrations.AlterField(
                    model_name="historicalagendaitem",
                    name="closed_reason",
                    field=models.TextField(
                        blank=True,
                        help_text="The public interest test, or the partnership’s own reason.",
                        verbose_name="reason for exemption",
                    ),
                ),
                migrations.AlterField(
                    model_name="historicalagendaitem",
                    name="exempt_paragraph",
                    field=models.PositiveSmallIntegerField(
                        blank=True, help_text="Paragraph 1 to 7 of Schedule 12A, Part 1.", null=True
                    ),
                ),
                migrations.AlterField(
                    model_name="historicalagendaitem",
                    name="presented_by",
                    field=models.CharField(blank=True, help_text="The presenter’s job title.", max_length=200),
                ),
                migrations.AlterField(
                    model_name="historicalagendaitem",
                    name="public_summary",
                    field=models.TextField(
                        blank=True,
                        help_text="A summary without the exempt information (Local Government Act 1972, section 100C(2)).",
                    ),
                ),
                migrations.AlterField(
                    model_name="historicalagendaitem",
                    name="public_title",
                    field=models.CharField(
                        blank=True, help_text="A title that does not disclose the exempt information.", max_length=255
                    ),
                ),
                migrations.AlterField(
                    model_name="historicalagendaitem",
                    name="recommendation",
                    field=models.TextField(blank=True),
                ),
                migrations.AlterField(
                    model_name="historicalagendaitem",
                    name="state",
                    field=models.CharField(
                        choices=[("listed", "On the agenda"), ("taken_off", "Removed from the agenda")],
                        default="listed",
                        max_length=10,
                    ),
                ),
                migrations.AlterField(
                    model_name="historicalagendaitem",
                    name="taken_at",
                    field=models.TimeField(
                        blank=True,
                        help_text="Used to work out who was present for the item.",
                        null=True,
                        verbose_name="time taken",
                    ),
                ),
                migrations.AlterField(
                    model_name="historicalagendaitem",
                    name="urgent_reason",
                    field=models.TextField(
                        blank=True,
                        help_text="Why the chair accepts the item without notice (Local Government Act 1972, section 100B(4)(b)).",
                        verbose_name="reason for urgency",
                    ),
                ),
                migrations.AlterField(
                    model_name="historicalappointment",
                    name="valid_from",
                    field=models.DateField(verbose_name="start date"),
                ),
                migrations.AlterField(
                    model_name="historicalappointment",
                    name="valid_to",
                    field=models.DateField(blank=True, null=True, verbose_name="end date"),
                ),
                migrations.AlterField(
                    model_name="historicalattendance",
                    name="arrived_at",
                    field=models.TimeField(
                        blank=True,
                        help_text="Leave blank if present from the start.",
                        null=True,
                        verbose_name="arrived",
                    ),
                ),
                migrations.AlterField(
                    model_name="historicalattendance",
                    name="left_at",
                    field=models.TimeField(
                        blank=True, help_text="Leave blank if present until the end.", null=True, verbose_name="left"
                    ),
                ),
                migrations.AlterField(
                    model_name="historicalbody",
                    name="about",
                    field=models.TextField(
                        blank=True, help_text="One sentence, shown to the public.", verbose_name="description"
                    ),
                ),
                migrations.AlterField(
                    model_name="historicalbody",
                    name="how_to_attend",
                    field=models.TextField(
                        blank=True, help_text="How the public can attend, ask a question or request another format."
                    ),
                ),
                migrations.AlterField(
                    model_name="historicalbody",
                    name="modern_gov_id",
                    field=models.PositiveIntegerField(blank=True, null=True, verbose_name="Modern.gov committee ID"),
                ),
                migrations.AlterField(
                    model_name="historicalbody",
                    name="official_record",
                    field=models.CharField(
                        choices=[("here", "In Signpost"), ("elsewhere", "In another system, such as Modern.gov")],
                        default="here",
                        help_text="Where the signed minutes are held.",
                        max_length=10,
                    ),
                ),
                migrations.AlterField(
                    model_name="historicalbody",
                    name="official_record_url",
                    field=models.URLField(blank=True, verbose_name="official record URL"),
                ),
                migrations.AlterField(
                    model_name="historicalcallin",
                    name="answer",
                    field=models.TextField(
                        blank=True,
                        help_text="Why the call-in is invalid, or the resolution of the meeting that heard it.",
                        verbose_name="outcome",
                    ),
                ),
                migrations.AlterField(
                    model_name="historicalcallin",
                    name="state",
                    field=models.CharField(
                        choices=[
                            ("received", "Received"),
                            ("refused", "Not valid"),
                            ("accepted", "Called in"),
                            ("upheld", "Decision upheld"),
                            ("referred_back", "Referred back to the decision-maker"),
                            ("to_council", "Referred to full Council"),
                        ],
                        default="received",
                        max_length=15,
                        verbose_name="status",
                    ),
                ),
                migrations.AlterField(
                    model_name="historicalcondition",
                    name="discharging",
                    field=models.CharField(
                        choices=[("body", "The body"), ("chair", "The chair"), ("officer", "A named officer")],
                        default="body",
                        max_length=10,
                        verbose_name="discharged by",
                    ),
                ),
                migrations.AlterField(
                    model_name="historicalcondition",
                    name="due_on",
                    field=models.DateField(blank=True, null=True, verbose_name="due date"),
                ),
                migrations.AlterField(
                    model_name="historicalcondition",
                    name="owner_title",
                    field=models.CharField(
                        blank=True,
                        help_text="Shown to the public instead of a name.",
                        max_length=200,
                        verbose_name="owner’s job title",
                    ),
                ),
                migrations.AlterField(
                    model_name="historicalcondition",
                    name="state",
                    field=models.CharField(
                        choices=[("open", "Open"), ("met", "Met"), ("lapsed", "Lapsed")],
                        default="open",
                        max_length=10,
                        verbose_name="status",
                    ),
                ),
                migrations.AlterField(
                    model_name="historicalcondition",
                    name="suspensive",
                    field=models.BooleanField(
                        default=False,
                        help_text="The edition cannot proceed until this condition is met.",
                        verbose_name="must be met first",
                    ),
                ),
                migrations.AlterField(
                    model_name="historicaldocument",
                    name="kind",
                    field=models.CharField(
                        choices=[
                            ("strategy", "Strategy"),
                            ("jsna", "Joint Strategic Needs Assessment (JSNA)"),
                            ("sef", "Self-evaluation framework (SEF)"),
                            ("action_plan", "Action plan"),
                            ("terms", "Terms of reference"),
                            ("statement", "Statement"),
                            ("local_offer_report", "Local Offer annual report"),
                            ("short_breaks", "Short breaks statement"),
                        ],
                        max_length=20,
                        verbose_name="type",
                    ),
                ),
                migrations.AlterField(
                    model_name="historicaldocument",
                    name="review_months",
                    field=models.PositiveSmallIntegerField(
                        blank=True, help_text="In months.", null=True, verbose_name="review cycle"
                    ),
                ),
                migrations.AlterField(
                    model_name="historicaldocument",
                    name="slug",
                    field=models.SlugField(max_length=100),
                ),
                migrations.AlterField(
                    model_name="historicaldocument",
                    name="summary",
                    field=models.TextField(blank=True, help_text="One sentence, shown to the public."),
                ),
                migrations.AlterField(
                    model_name="historicaledition",
                    name="effective_on",
                    field=models.DateField(
                        blank=True, help_text="Leave blank if not known.", null=True, verbose_name="in force from"
                    ),
                ),
                migrations.AlterField(
                    model_name="historicaledition",
                    name="excerpt",
                    field=models.TextField(
                        blank=True, help_text="A quotation from the source, if the full text is not held."
                    ),
                ),
                migrations.AlterField(
                    model_name="historicaledition",
                    name="period",
                    field=models.CharField(
                        blank=True,
                        help_text="The period that the edition covers, for example “2019 to 2022”.",
                        max_length=100,
                    ),
                ),
                migrations.AlterField(
                    model_name="historicaledition",
                    name="period_ends",
                    field=models.DateField(blank=True, null=True, verbose_name="end date"),
                ),
                migrations.AlterField(
                    model_name="historicaledition",
                    name="provenance",
                    field=models.CharField(
                        blank=True,
                        choices=[
                            ("", "Created in Signpost"),
                            ("paper", "From a public paper"),
                            ("invented", "Invented for the demonstration"),
                        ],
                        default="",
                        max_length=10,
                    ),
                ),
                migrations.AlterField(
                    model_name="historicaledition",
                    name="review_by",
                    field=models.DateField(blank=True, null=True, verbose_name="review date"),
                ),
                migrations.AlterField(
                    model_name="historicaledition",
                    name="slug",
                    field=models.SlugField(max_length=100),
                ),
                migrations.AlterField(
                    model_name="historicaledition",
                    name="source",
                    field=models.CharField(
                        blank=True, help_text="The paper that this record was taken from.", max_length=300
                    ),
                ),
                migrations.AlterField(
                    model_name="historicaledition",
                    name="state",
                    field=models.CharField(
                        choices=[
                            ("drafting", "Drafting"),
                            ("in_governance", "Awaiting approval"),
                            ("adopted", "Adopted"),
                            ("in_force", "In force"),
                            ("superseded", "Superseded"),
                            ("lapsed", "Lapsed"),
                            ("withdrawn", "Withdrawn"),
                            ("rejected", "Rejected"),
                        ],
                        default="drafting",
                        max_length=20,
                        verbose_name="status",
                    ),
                ),
                migrations.AlterField(
                    model_name="historicaledition",
                    name="title_stated",
                    field=models.BooleanField(default=True, help_text="Untick if the source gives no title."),
                ),
                migrations.AlterField(
                    model_name="historicalerasurerequest",
                    name="answer",
                    field=models.TextField(blank=True, verbose_name="reason for refusal"),
                ),
                migrations.AlterField(
                    model_name="historicalerasurerequest",
                    name="answered_at",
                    field=models.DateTimeField(blank=True, null=True, verbose_name="date decided"),
                ),
                migrations.AlterField(
                    model_name="historicalerasurerequest",
                    name="asked_at",
                    field=models.DateTimeField(verbose_name="date requested"),
                ),
                migrations.AlterField(
                    model_name="historicalerasurerequest",
                    name="basis",
                    field=models.CharField(
                        choices=[
                            ("person", "Request by the data subject (UK GDPR, article 17)"),
                            ("retention", "Retention period ended (UK GDPR, article 5(1)(e))"),
                            ("unlawful", "Unlawful processing (UK GDPR, article 17(1)(d))"),
                            ("court", "A court order"),
                        ],
                        max_length=15,
                    ),
                ),
                migrations.AlterField(
                    model_name="historicalerasurerequest",
                    name="part",
                    field=models.CharField(
                        blank=True,
                        help_text="Leave blank to erase all the text in the record.",
                        max_length=50,
                        verbose_name="field",
                    ),
                ),
                migrations.AlterField(
                    model_name="historicalerasurerequest",
                    name="reason",
                    field=models.TextField(help_text="The reason is retained, so do not repeat the data to be erased."),
                ),
                migrations.AlterField(
                    model_name="historicalerasurerequest",
                    name="state",
                    field=models.CharField(
                        choices=[("asked", "Awaiting second officer"), ("done", "Erased"), ("refused", "Refused")],
                        default="asked",
                        max_length=10,
                        verbose_name="status",
                    ),
                ),
                migrations.AlterField(
                    model_name="historicalerasurerequest",
                    name="subject",
                    field=models.CharField(db_index=True, max_length=100, verbose_name="record"),
                ),
                migrations.AlterField(
                    model_name="historicalimplication",
                    name="none_needed_because",
                    field=models.TextField(blank=True, verbose_name="reason not applicable"),
                ),
                migrations.AlterField(
                    model_name="historicalinterest",
                    name="dispensation",
                    field=models.CharField(
                        blank=True, help_text="If one was granted, its scope and end date.", max_length=300
                    ),
                ),
                migrations.AlterField(
                    model_name="historicalinterest",
                    name="kind",
                    field=models.CharField(
                        choices=[
                            ("pecuniary", "Disclosable pecuniary"),
                            ("registrable", "Other registrable"),
                            ("non_registrable", "Non-registrable"),
                            ("not_stated", "Type not stated"),
                        ],
                        default="not_stated",
                        max_length=20,
                    ),
                ),
                migrations.AlterField(
                    model_name="historicalinterest",
                    name="taken_back_on",
                    field=models.DateField(blank=True, null=True, verbose_name="date voided"),
                ),
                migrations.AlterField(
                    model_name="historicallegalhold",
                    name="subject",
                    field=models.CharField(db_index=True, max_length=100, verbose_name="record"),
                ),
                migrations.AlterField(
                    model_name="historicallegalhold",
                    name="until",
                    field=models.DateField(
                        blank=True,
                        help_text="The hold continues until it is lifted.",
                        null=True,
                        verbose_name="review date",
                    ),
                ),
                migrations.AlterField(
                    model_name="historicalmeeting",
                    name="date_stated",
                    field=models.CharField(
                        blank=True,
                        help_text="Used if the source gives no exact date, for example “June 2024”.",
                        max_length=50,
                        verbose_name="approximate date",
                    ),
                ),
                migrations.AlterField(
                    model_name="historicalmeeting",
                    name="official_record_url",
                    field=models.URLField(blank=True, verbose_name="official record URL"),
                ),
                migrations.AlterField(
                    model_name="historicalmeeting",
                    name="place",
                    field=models.CharField(blank=True, max_length=200, verbose_name="venue"),
                ),
                migrations.AlterField(
                    model_name="historicalmeeting",
                    name="short_notice_reason",
                    field=models.TextField(
                        blank=True, help_text="As agreed by the chair.", verbose_name="reason for late publication"
                    ),
                ),
                migrations.AlterField(
                    model_name="historicalmeeting",
                    name="source",
                    field=models.CharField(
                        blank=True, help_text="The paper that this record was taken from.", max_length=300
                    ),
                ),
                migrations.AlterField(
                    model_name="historicalmeeting",
                    name="state",
                    field=models.CharField(
                        choices=[
                            ("scheduled", "Scheduled"),
                            ("published", "Papers published"),
                            ("held", "Held"),
                            ("adjourned", "Adjourned"),
                            ("inquorate", "Inquorate"),
                            ("postponed", "Postponed"),
                            ("cancelled", "Cancelled"),
                            ("reported", "Historical record"),
                        ],
                        default="scheduled",
                        max_length=15,
                        verbose_name="status",
                    ),
                ),
                migrations.AlterField(
                    model_name="historicalmeetingaction",
                    name="answer",
                    field=models.TextField(
                        blank=True, help_text="The exact wording of the response.", verbose_name="response"
                    ),
                ),
                migrations.AlterField(
                    model_name="historicalmeetingaction",
                    name="answered_on",
                    field=models.DateField(blank=True, null=True, verbose_name="response date"),
                ),
                migrations.AlterField(
                    model_name="historicalmeetingaction",
                    name="chased_on",
                    field=models.DateField(blank=True, null=True, verbose_name="last reminder"),
                ),
                migrations.AlterField(
                    model_name="historicalmeetingaction",
                    name="due_on",
                    field=models.DateField(blank=True, null=True, verbose_name="due date"),
                ),
                migrations.AlterField(
                    model_name="historicalmeetingaction",
                    name="owner_title",
                    field=models.CharField(
                        blank=True,
                        help_text="Shown to the public instead of a name.",
                        max_length=200,
                        verbose_name="owner’s job title",
                    ),
                ),
                migrations.AlterField(
                    model_name="historicalmembership",
                    name="post_title",
                    field=models.CharField(
                        blank=True,
                        help_text="For example “Director of Education”.",
                        max_length=200,
                        verbose_name="job title",
                    ),
                ),
                migrations.AlterField(
                    model_name="historicalmembership",
                    name="public_form",
                    field=models.CharField(
                        choices=[("name", "Name"), ("post", "Job title"), ("seat", "Seat")],
                        default="seat",
                        max_length=5,
                        verbose_name="shown to the public as",
                    ),
                ),
                migrations.AlterField(
                    model_name="historicalmembership",
                    name="substitute",
                    field=models.BooleanField(
                        default=False,
                        help_text="A substitute votes and counts towards the quorum only when standing in for an absent member.",
                    ),
                ),
                migrations.AlterField(
                    model_name="historicalmembership",
                    name="valid_from",
                    field=models.DateField(verbose_name="start date"),
                ),
                migrations.AlterField(
                    model_name="historicalmembership",
                    name="valid_to",
                    field=models.DateField(blank=True, null=True, verbose_name="end date"),
                ),
                migrations.AlterField(
                    model_name="historicalminutes",
                    name="correction",
                    field=models.TextField(
                        blank=True, help_text="Corrections made when the minutes were confirmed, or later."
                    ),
                ),
                migrations.AlterField(
                    model_name="historicalminutes",
                    name="state",
                    field=models.CharField(
                        choices=[
                            ("draft", "Draft"),
                            ("confirmed", "Confirmed"),
                            ("corrected", "Superseded by a correction"),
                        ],
                        default="draft",
                        max_length=10,
                    ),
                ),
                migrations.AlterField(
                    model_name="historicalpaper",
                    name="pin",
                    field=models.ForeignKey(
                        blank=True,
                        db_constraint=False,
                        null=True,
                        on_delete=django.db.models.deletion.DO_NOTHING,
                        related_name="+",
                        to="governance.pin",
                        verbose_name="submitted version",
                    ),
                ),
                migrations.AlterField(
                    model_name="historicalpassage",
                    name="change",
                    field=models.CharField(
                        choices=[
                            ("first", "First submission"),
                            ("material", "Material change: returns to the first stage"),
                            ("minor", "Minor change: resumes at the stage that referred it back"),
                            ("again", "No change: goes only to bodies that have not accepted it"),
                        ],
                        default="first",
                        max_length=10,
                    ),
                ),
                migrations.AlterField(
                    model_name="historicalpassage",
                    name="change_reason",
                    field=models.TextField(
                        blank=True, help_text="What has changed since the last submission, and why."
                    ),
                ),
                migrations.AlterField(
                    model_name="historicalperson",
                    name="user",
                    field=models.ForeignKey(
                        blank=True,
                        db_constraint=False,
                        null=True,
                        on_delete=django.db.models.deletion.DO_NOTHING,
                        related_name="+",
                        to=settings.AUTH_USER_MODEL,
                        verbose_name="user account",
                    ),
                ),
                migrations.AlterField(
                    model_name="historicalplanneddecision",
                    name="about",
                    field=models.TextField(blank=True, verbose_name="description"),
                ),
                migrations.AlterField(
                    model_name="historicalplanneddecision",
                    name="consulted",
                    field=models.TextField(blank=True, verbose_name="consultation"),
                ),
                migrations.AlterField(
                    model_name="historicalplanneddecision",
                    name="decide_from",
                    field=models.DateField(verbose_name="earliest decision date"),
                ),
                migrations.AlterField(
                    model_name="historicalplanneddecision",
                    name="decide_to",
                    field=models.DateField(blank=True, null=True, verbose_name="latest decision date"),
                ),
                migrations.AlterField(
                    model_name="historicalplanneddecision",
                    name="private_reason",
                    field=models.TextField(blank=True, verbose_name="reason for private session"),
                ),
                migrations.AlterField(
                    model_name="historicalplanneddecision",
                    name="urgency_reason",
                    field=models.TextField(blank=True, verbose_name="reason for urgency"),
                ),
                migrations.AlterField(
                    model_name="historicalretentionrule",
                    name="months",
                    field=models.PositiveSmallIntegerField(
                        blank=True,
                        help_text="In months. Leave blank to retain permanently.",
                        null=True,
                        verbose_name="retention period",
                    ),
                ),
                migrations.AlterField(
                    model_name="historicalroute",
                    name="assumption",
                    field=models.TextField(
                        blank=True, help_text="If no paper confirms this route, explain what it is based on."
                    ),
                ),
                migrations.AlterField(
                    model_name="historicalroutestage",
                    name="accepts",
                    field=models.JSONField(default=list, verbose_name="outcomes needed to proceed"),
                ),
                migrations.AlterField(
                    model_name="historicalroutestage",
                    name="amending",
                    field=models.CharField(
                        choices=[
                            ("concur", "Earlier bodies must agree the amendment"),
                            ("alone", "The amendment needs no further agreement"),
                            ("no", "It cannot amend, and must refer the draft back"),
                        ],
                        default="concur",
                        max_length=10,
                        verbose_name="if this body amends the text",
                    ),
                ),
                migrations.AlterField(
                    model_name="historicalroutestage",
                    name="effective_after_days",
                    field=models.PositiveSmallIntegerField(
                        default=0,
                        help_text="For the last stage only. Counted from the date of the decision.",
                        verbose_name="days until it takes effect",
                    ),
                ),
                migrations.AlterField(
                    model_name="historicalroutestage",
                    name="notice_days",
                    field=models.PositiveSmallIntegerField(
                        default=5,
                        help_text="Clear days between publishing the papers and the meeting.",
                        verbose_name="notice period for papers",
                    ),
                ),
                migrations.AlterField(
                    model_name="historicalroutestage",
                    name="number",
                    field=models.PositiveSmallIntegerField(verbose_name="stage number"),
                ),
                migrations.AlterField(
                    model_name="historicalroutestage",
                    name="taken_off_on",
                    field=models.DateField(blank=True, null=True, verbose_name="date removed"),
                ),
                migrations.AlterField(
                    model_name="historicalsubmission",
                    name="closed_reason",
                    field=models.TextField(
                        blank=True,
                        help_text="Why the public interest in the exemption outweighs the public interest in disclosure.",
                        verbose_name="reason for exemption",
                    ),
                ),
                migrations.AlterField(
                    model_name="historicalsubmission",
                    name="exempt_paragraph",
                    field=models.PositiveSmallIntegerField(
                        blank=True, help_text="Paragraph 1 to 7 of Schedule 12A, Part 1.", null=True
                    ),
                ),
                migrations.AlterField(
                    model_name="historicalsubmission",
                    name="passage",
                    field=models.ForeignKey(
                        blank=True,
                        db_constraint=False,
                        null=True,
                        on_delete=django.db.models.deletion.DO_NOTHING,
                        related_name="+",
                        to="governance.passage",
                        verbose_name="approval round",
                    ),
                ),
                migrations.AlterField(
                    model_name="historicalsubmission",
                    name="pin",
                    field=models.ForeignKey(
                        blank=True,
                        db_constraint=False,
                        null=True,
                        on_delete=django.db.models.deletion.DO_NOTHING,
                        related_name="+",
                        to="governance.pin",
                        verbose_name="submitted version",
                    ),
                ),
                migrations.AlterField(
                    model_name="historicalsubmission",
                    name="public_title",
                    field=models.CharField(
                        blank=True, help_text="A title that does not disclose the exempt information.", max_length=255
                    ),
                ),
                migrations.AlterField(
                    model_name="historicalsubmission",
                    name="state",
                    field=models.CharField(
                        choices=[
                            ("proposed", "Proposed"),
                            ("scheduled", "Scheduled"),
                            ("published", "Papers published"),
                            ("decided", "Decided"),
                            ("withdrawn", "Withdrawn"),
                        ],
                        default="proposed",
                        max_length=15,
                        verbose_name="status",
                    ),
                ),
                migrations.AlterField(
                    model_name="historicalterms",
                    name="call_in_days",
                    field=models.PositiveSmallIntegerField(
                        blank=True,
                        help_text="Working days after publication in which a decision may be called in.",
                        null=True,
                        verbose_name="call-in period",
                    ),
                ),
                migrations.AlterField(
                    model_name="historicalterms",
                    name="call_in_members",
                    field=models.PositiveSmallIntegerField(
                        default=3,
                        help_text="How many members must sign a call-in.",
                        verbose_name="signatures needed for a call-in",
                    ),
                ),
                migrations.AlterField(
                    model_name="historicalterms",
                    name="call_in_until",
                    field=models.TimeField(
                        blank=True,
                        help_text="The time on the last day of the call-in period.",
                        null=True,
                        verbose_name="call-in deadline",
                    ),
                ),
                migrations.AlterField(
                    model_name="historicalterms",
                    name="casting_vote",
                    field=models.BooleanField(
                        default=False, help_text="The chair has a casting vote if there is a tie."
                    ),
                ),
                migrations.AlterField(
                    model_name="historicalterms",
                    name="clause",
                    field=models.CharField(
                        blank=True, help_text="The relevant clause, for example “paragraph 6”.", max_length=200
                    ),
                ),
                migrations.AlterField(
                    model_name="historicalterms",
                    name="confirming",
                    field=models.CharField(
                        choices=[
                            ("chair", "The chair signs in to confirm"),
                            ("link", "The chair confirms using a one-time link"),
                            ("sheet", "A second officer confirms against the signed sheet"),
                        ],
                        default="chair",
                        max_length=10,
                        verbose_name="sign-off method",
                    ),
                ),
                migrations.AlterField(
                    model_name="historicalterms",
                    name="deciding",
                    field=models.CharField(
                        choices=[("votes", "By vote"), ("consensus", "By consensus"), ("not_recorded", "Not recorded")],
                        default="not_recorded",
                        max_length=15,
                        verbose_name="decision method",
                    ),
                ),
                migrations.AlterField(
                    model_name="historicalterms",
                    name="legal_kind",
                    field=models.CharField(
                        choices=[
                            ("council_committee", "Council committee"),
                            ("scrutiny", "Scrutiny"),
                            ("executive", "Executive"),
                            ("individual_member", "Individual member"),
                            ("officer", "Officer"),
                            ("partnership", "Partnership without statutory power"),
                            ("organisation", "Other organisation"),
                            ("workshop", "Workshop"),
                        ],
                        max_length=20,
                        verbose_name="type of body",
                    ),
                ),
                migrations.AlterField(
                    model_name="historicalterms",
                    name="papers_days",
                    field=models.PositiveSmallIntegerField(
                        default=5,
                        help_text="Clear days between the papers and the meeting (Local Government Act 1972, section 100B).",
                        verbose_name="notice period for papers",
                    ),
                ),
                migrations.AlterField(
                    model_name="historicalterms",
                    name="quorum",
                    field=models.CharField(
                        choices=[
                            ("rule", "Minimum number of members"),
                            ("none", "None in the terms of reference"),
                            ("not_recorded", "Not recorded"),
                        ],
                        default="not_recorded",
                        max_length=15,
                    ),
                ),
                migrations.AlterField(
                    model_name="historicalterms",
                    name="valid_from",
                    field=models.DateField(verbose_name="start date"),
                ),
                migrations.AlterField(
                    model_name="historicalterms",
                    name="valid_to",
                    field=models.DateField(blank=True, null=True, verbose_name="end date"),
                ),
                migrations.AlterField(
                    model_name="historicalwithholding",
                    name="part",
                    field=models.CharField(blank=True, max_length=50, verbose_name="field"),
                ),
                migrations.AlterField(
                    model_name="historicalwithholding",
                    name="subject",
                    field=models.CharField(db_index=True, max_length=100, verbose_name="record"),
                ),
                migrations.AlterField(
                    model_name="historicalwithholding",
                    name="withheld_at",
                    field=models.DateTimeField(verbose_name="date redacted"),
                ),
                migrations.AlterField(
                    model_name="historicalworkitem",
                    name="wanted_by",
                    field=models.DateField(blank=True, null=True, verbose_name="target date"),
                ),
                migrations.AlterField(
                    model_name="implication",
                    name="none_needed_because",
                    field=models.TextField(blank=True, verbose_name="reason not applicable"),
                ),
                migrations.AlterField(
                    model_name="interest",
                    name="dispensation",
                    field=models.CharField(
                        blank=True, help_text="If one was granted, its scope and end date.", max_length=300
                    ),
                ),
                migrations.AlterField(
                    model_name="interest",
                    name="kind",
                    field=models.CharField(
                        choices=[
                            ("pecuniary", "Disclosable pecuniary"),
                            ("registrable", "Other registrable"),
                            ("non_registrable", "Non-registrable"),
                            ("not_stated", "Type not stated"),
                        ],
                        default="not_stated",
                        max_length=20,
                    ),
                ),
                migrations.AlterField(
                    model_name="interest",
                    name="taken_back_on",
                    field=models.DateField(blank=True, null=True, verbose_name="date voided"),
                ),
                migrations.AlterField(
                    model_name="keptfile",
                    name="kept_at",
                    field=models.DateTimeField(verbose_name="uploaded"),
                ),
                migrations.AlterField(
                    model_name="legalhold",
                    name="subject",
                    field=models.CharField(db_index=True, max_length=100, verbose_name="record"),
                ),
                migrations.AlterField(
                    model_name="legalhold",
                    name="until",
                    field=models.DateField(
                        blank=True,
                        help_text="The hold continues until it is lifted.",
                        null=True,
                        verbose_name="review date",
                    ),
                ),
                migrations.AlterField(
                    model_name="meeting",
                    name="date_stated",
                    field=models.CharField(
                        blank=True,
                        help_text="Used if the source gives no exact date, for example “June 2024”.",
                        max_length=50,
                        verbose_name="approximate date",
                    ),
                ),
                migrations.AlterField(
                    model_name="meeting",
                    name="official_record_url",
                    field=models.URLField(blank=True, verbose_name="official record URL"),
                ),
                migrations.AlterField(
                    model_name="meeting",
                    name="place",
                    field=models.CharField(blank=True, max_length=200, verbose_name="venue"),
                ),
                migrations.AlterField(
                    model_name="meeting",
                    name="short_notice_reason",
                    field=models.TextField(
                        blank=True, help_text="As agreed by the chair.", verbose_name="reason for late publication"
                    ),
                ),
                migrations.AlterField(
                    model_name="meeting",
                    name="source",
                    field=models.CharField(
                        blank=True, help_text="The paper that this record was taken from.", max_length=300
                    ),
                ),
                migrations.AlterField(
                    model_name="meeting",
                    name="state",
                    field=models.CharField(
                        choices=[
                            ("scheduled", "Scheduled"),
                            ("published", "Papers published"),
                            ("held", "Held"),
                            ("adjourned", "Adjourned"),
                            ("inquorate", "Inquorate"),
                            ("postponed", "Postponed"),
                            ("cancelled", "Cancelled"),
                            ("reported", "Historical record"),
                        ],
                        default="scheduled",
                        max_length=15,
                        verbose_name="status",
                    ),
                ),
                migrations.AlterField(
                    model_name="meetingaction",
                    name="answer",
                    field=models.TextField(
                        blank=True, help_text="The exact wording of the response.", verbose_name="response"
                    ),
                ),
                migrations.AlterField(
                    model_name="meetingaction",
                    name="answered_on",
                    field=models.DateField(blank=True, null=True, verbose_name="response date"),
                ),
                migrations.AlterField(
                    model_name="meetingaction",
                    name="chased_on",
                    field=models.DateField(blank=True, null=True, verbose_name="last reminder"),
                ),
                migrations.AlterField(
                    model_name="meetingaction",
                    name="due_on",
                    field=models.DateField(blank=True, null=True, verbose_name="due date"),
                ),
                migrations.AlterField(
                    model_name="meetingaction",
                    name="owner_title",
                    field=models.CharField(
                        blank=True,
                        help_text="Shown to the public instead of a name.",
                        max_length=200,
                        verbose_name="owner’s job title",
                    ),
                ),
                migrations.AlterField(
                    model_name="membership",
                    name="post_title",
                    field=models.CharField(
                        blank=True,
                        help_text="For example “Director of Education”.",
                        max_length=200,
                        verbose_name="job title",
                    ),
                ),
                migrations.AlterField(
                    model_name="membership",
                    name="public_form",
                    field=models.CharField(
                        choices=[("name", "Name"), ("post", "Job title"), ("seat", "Seat")],
                        default="seat",
                        max_length=5,
                        verbose_name="shown to the public as",
                    ),
                ),
                migrations.AlterField(
                    model_name="membership",
                    name="substitute",
                    field=models.BooleanField(
                        default=False,
                        help_text="A substitute votes and counts towards the quorum only when standing in for an absent member.",
                    ),
                ),
                migrations.AlterField(
                    model_name="membership",
                    name="valid_from",
                    field=models.DateField(verbose_name="start date"),
                ),
                migrations.AlterField(
                    model_name="membership",
                    name="valid_to",
                    field=models.DateField(blank=True, null=True, verbose_name="end date"),
                ),
                migrations.AlterField(
                    model_name="minutes",
                    name="correction",
                    field=models.TextField(
                        blank=True, help_text="Corrections made when the minutes were confirmed, or later."
                    ),
                ),
                migrations.AlterField(
                    model_name="minutes",
                    name="state",
                    field=models.CharField(
                        choices=[
                            ("draft", "Draft"),
                            ("confirmed", "Confirmed"),
                            ("corrected", "Superseded by a correction"),
                        ],
                        default="draft",
                        max_length=10,
                    ),
                ),
                migrations.AlterField(
                    model_name="paper",
                    name="pin",
                    field=models.ForeignKey(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="papers",
                        to="governance.pin",
                        verbose_name="submitted version",
                    ),
                ),
                migrations.AlterField(
                    model_name="passage",
                    name="change",
                    field=models.CharField(
                        choices=[
                            ("first", "First submission"),
                            ("material", "Material change: returns to the first stage"),
                            ("minor", "Minor change: resumes at the stage that referred it back"),
                            ("again", "No change: goes only to bodies that have not accepted it"),
                        ],
                        default="first",
                        max_length=10,
                    ),
                ),
                migrations.AlterField(
                    model_name="passage",
                    name="change_reason",
                    field=models.TextField(
                        blank=True, help_text="What has changed since the last submission, and why."
                    ),
                ),
                migrations.AlterField(
                    model_name="person",
                    name="user",
                    field=models.OneToOneField(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.SET_NULL,
                        related_name="person",
                        to=settings.AUTH_USER_MODEL,
                        verbose_name="user account",
                    ),
                ),
                migrations.AlterField(
                    model_name="pin",
                    name="content",
                    field=models.TextField(help_text="Canonical JSON of the page’s fields."),
                ),
                migrations.AlterField(
                    model_name="pin",
                    name="html",
                    field=models.TextField(
                        help_text="The text as it was when this version was locked.", verbose_name="text"
                    ),
                ),
                migrations.AlterField(
                    model_name="pin",
                    name="manifest",
                    field=models.TextField(
                        help_text="Canonical JSON listing the attachments and other referenced content."
                    ),
                ),
                migrations.AlterField(
                    model_name="pin",
                    name="pinned_at",
                    field=models.DateTimeField(verbose_name="date locked"),
                ),
                migrations.AlterField(
                    model_name="pin",
                    name="pinned_by",
                    field=models.ForeignKey(
                        null=True,
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="+",
                        to="governance.person",
                        verbose_name="locked by",
                    ),
                ),
                migrations.AlterField(
                    model_name="planneddecision",
                    name="about",
                    field=models.TextField(blank=True, verbose_name="description"),
                ),
                migrations.AlterField(
                    model_name="planneddecision",
                    name="consulted",
                    field=models.TextField(blank=True, verbose_name="consultation"),
                ),
                migrations.AlterField(
                    model_name="planneddecision",
                    name="decide_from",
                    field=models.DateField(verbose_name="earliest decision date"),
                ),
                migrations.AlterField(
                    model_name="planneddecision",
                    name="decide_to",
                    field=models.DateField(blank=True, null=True, verbose_name="latest decision date"),
                ),
                migrations.AlterField(
                    model_name="planneddecision",
                    name="private_reason",
                    field=models.TextField(blank=True, verbose_name="reason for private session"),
                ),
                migrations.AlterField(
                    model_name="planneddecision",
                    name="urgency_reason",
                    field=models.TextField(blank=True, verbose_name="reason for urgency"),
                ),
                migrations.AlterField(
                    model_name="rectification",
                    name="asked_on",
                    field=models.DateField(verbose_name="date requested"),
                ),
                migrations.AlterField(
                    model_name="retentionrule",
                    name="months",
                    field=models.PositiveSmallIntegerField(
                        blank=True,
                        help_text="In months. Leave blank to retain permanently.",
                        null=True,
                        verbose_name="retention period",
                    ),
                ),
                migrations.AlterField(
                    model_name="route",
                    name="assumption",
                    field=models.TextField(
                        blank=True, help_text="If no paper confirms this route, explain what it is based on."
                    ),
                ),
                migrations.AlterField(
                    model_name="routestage",
                    name="accepts",
                    field=models.JSONField(default=list, verbose_name="outcomes needed to proceed"),
                ),
                migrations.AlterField(
                    model_name="routestage",
                    name="amending",
                    field=models.CharField(
                        choices=[
                            ("concur", "Earlier bodies must agree the amendment"),
                            ("alone", "The amendment needs no further agreement"),
                            ("no", "It cannot amend, and must refer the draft back"),
                        ],
                        default="concur",
                        max_length=10,
                        verbose_name="if this body amends the text",
                    ),
                ),
                migrations.AlterField(
                    model_name="routestage",
                    name="effective_after_days",
                    field=models.PositiveSmallIntegerField(
                        default=0,
                        help_text="For the last stage only. Counted from the date of the decision.",
                        verbose_name="days until it takes effect",
                    ),
                ),
                migrations.AlterField(
                    model_name="routestage",
                    name="notice_days",
                    field=models.PositiveSmallIntegerField(
                        default=5,
                        help_text="Clear days between publishing the papers and the meeting.",
                        verbose_name="notice period for papers",
                    ),
                ),
                migrations.AlterField(
                    model_name="routestage",
                    name="number",
                    field=models.PositiveSmallIntegerField(verbose_name="stage number"),
                ),
                migrations.AlterField(
                    model_name="routestage",
                    name="taken_off_on",
                    field=models.DateField(blank=True, null=True, verbose_name="date removed"),
                ),
                migrations.AlterField(
                    model_name="submission",
                    name="closed_reason",
                    field=models.TextField(
                        blank=True,
                        help_text="Why the public interest in the exemption outweighs the public interest in disclosure.",
                        verbose_name="reason for exemption",
                    ),
                ),
                migrations.AlterField(
                    model_name="submission",
                    name="exempt_paragraph",
                    field=models.PositiveSmallIntegerField(
                        blank=True, help_text="Paragraph 1 to 7 of Schedule 12A, Part 1.", null=True
                    ),
                ),
                migrations.AlterField(
                    model_name="submission",
                    name="passage",
                    field=models.ForeignKey(
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="submissions",
                        to="governance.passage",
                        verbose_name="approval round",
                    ),
                ),
                migrations.AlterField(
                    model_name="submission",
                    name="pin",
                    field=models.ForeignKey(
                        null=True,
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="submissions",
                        to="governance.pin",
                        verbose_name="submitted version",
                    ),
                ),
                migrations.AlterField(
                    model_name="submission",
                    name="public_title",
                    field=models.CharField(
                        blank=True, help_text="A title that does not disclose the exempt information.", max_length=255
                    ),
                ),
                migrations.AlterField(
                    model_name="submission",
                    name="state",
                    field=models.CharField(
                        choices=[
                            ("proposed", "Proposed"),
                            ("scheduled", "Scheduled"),
                            ("published", "Papers published"),
                            ("decided", "Decided"),
                            ("withdrawn", "Withdrawn"),
                        ],
                        default="proposed",
                        max_length=15,
                        verbose_name="status",
                    ),
                ),
                migrations.AlterField(
                    model_name="terms",
                    name="call_in_days",
                    field=models.PositiveSmallIntegerField(
                        blank=True,
                        help_text="Working days after publication in which a decision may be called in.",
                        null=True,
                        verbose_name="call-in period",
                    ),
                ),
                migrations.AlterField(
                    model_name="terms",
                    name="call_in_members",
                    field=models.PositiveSmallIntegerField(
                        default=3,
                        help_text="How many members must sign a call-in.",
                        verbose_name="signatures needed for a call-in",
                    ),
                ),
                migrations.AlterField(
                    model_name="terms",
                    name="call_in_until",
                    field=models.TimeField(
                        blank=True,
                        help_text="The time on the last day of the call-in period.",
                        null=True,
                        verbose_name="call-in deadline",
                    ),
                ),
                migrations.AlterField(
                    model_name="terms",
                    name="casting_vote",
                    field=models.BooleanField(
                        default=False, help_text="The chair has a casting vote if there is a tie."
                    ),
                ),
                migrations.AlterField(
                    model_name="terms",
                    name="clause",
                    field=models.CharField(
                        blank=True, help_text="The relevant clause, for example “paragraph 6”.", max_length=200
                    ),
                ),
                migrations.AlterField(
                    model_name="terms",
                    name="confirming",
                    field=models.CharField(
                        choices=[
                            ("chair", "The chair signs in to confirm"),
                            ("link", "The chair confirms using a one-time link"),
                            ("sheet", "A second officer confirms against the signed sheet"),
                        ],
                        default="chair",
                        max_length=10,
                        verbose_name="sign-off method",
                    ),
                ),
                migrations.AlterField(
                    model_name="terms",
                    name="deciding",
                    field=models.CharField(
                        choices=[("votes", "By vote"), ("consensus", "By consensus"), ("not_recorded", "Not recorded")],
                        default="not_recorded",
                        max_length=15,
                        verbose_name="decision method",
                    ),
                ),
                migrations.AlterField(
                    model_name="terms",
                    name="legal_kind",
                    field=models.CharField(
                        choices=[
                            ("council_committee", "Council committee"),
                            ("scrutiny", "Scrutiny"),
                            ("executive", "Executive"),
                            ("individual_member", "Individual member"),
                            ("officer", "Officer"),
                            ("partnership", "Partnership without statutory power"),
                            ("organisation", "Other organisation"),
                            ("workshop", "Workshop"),
                        ],
                        max_length=20,
                        verbose_name="type of body",
                    ),
                ),
                migrations.AlterField(
                    model_name="terms",
                    name="papers_days",
                    field=models.PositiveSmallIntegerField(
                        default=5,
                        help_text="Clear days between the papers and the meeting (Local Government Act 1972, section 100B).",
                        verbose_name="notice period for papers",
                    ),
                ),
                migrations.AlterField(
                    model_name="terms",
                    name="quorum",
                    field=models.CharField(
                        choices=[
                            ("rule", "Minimum number of members"),
                            ("none", "None in the terms of reference"),
                            ("not_recorded", "Not recorded"),
                        ],
                        default="not_recorded",
                        max_length=15,
                    ),
                ),
                migrations.AlterField(
                    model_name="terms",
                    name="valid_from",
                    field=models.DateField(verbose_name="start date"),
                ),
                migrations.AlterField(
                    model_name="terms",
                    name="valid_to",
                    field=models.DateField(blank=True, null=True, verbose_name="end date"),
                ),
                migrations.AlterField(
                    model_name="withholding",
                    name="part",
                    field=models.CharField(blank=True, max_length=50, verbose_name="field"),
                ),
                migrations.AlterField(
                    model_name="withholding",
                    name="subject",
                    field=models.CharField(db_index=True, max_length=100, verbose_name="record"),
                ),
                migrations.AlterField(
                    model_name="withholding",
                    name="withheld_at",
                    field=models.DateTimeField(verbose_name="date redacted"),
                ),
                migrations.AlterField(
                    model_name="workitem",
                    name="wanted_by",
                    field=models.DateField(blank=True, null=True, verbose_name="target date"),
                ),
            ]
        )
    ]
