import django.db.models.deletion
import localoffer.models.fields
import modelcluster.fields
from django.conf import settings
from django.db import migrations, models

from signpost.database import migration_batches


class Migration(migrations.Migration):
    dependencies = [
        ("localoffer", "0036_guide_type_labels"),
        ("wagtailcore", "0098_apitoken"),
    ]

    operations = [
        migration_batches.CreateTables(state_operations=[
            migrations.CreateModel(
                name="GlossaryPage",
                fields=[
                    (
                        "page_ptr",
                        models.OneToOneField(
                            auto_created=True,
                            on_delete=django.db.models.deletion.CASCADE,
                            parent_link=True,
                            primary_key=True,
                            serialize=False,
                            to=settings.WAGTAIL_PAGE_MODEL,
                        ),
                    ),
                    ("introduction", models.TextField(blank=True)),
                ],
                options={
                    "verbose_name": "glossary",
                },
                bases=("wagtailcore.page",),
            ),
            migrations.CreateModel(
                name="TopicIndexPage",
                fields=[
                    (
                        "page_ptr",
                        models.OneToOneField(
                            auto_created=True,
                            on_delete=django.db.models.deletion.CASCADE,
                            parent_link=True,
                            primary_key=True,
                            serialize=False,
                            to=settings.WAGTAIL_PAGE_MODEL,
                        ),
                    ),
                    ("introduction", models.TextField(blank=True)),
                ],
                options={
                    "verbose_name": "topics",
                },
                bases=("wagtailcore.page",),
            ),
            migrations.CreateModel(
                name="TopicPage",
                fields=[
                    (
                        "page_ptr",
                        models.OneToOneField(
                            auto_created=True,
                            on_delete=django.db.models.deletion.CASCADE,
                            parent_link=True,
                            primary_key=True,
                            serialize=False,
                            to=settings.WAGTAIL_PAGE_MODEL,
                        ),
                    ),
                    (
                        "summary",
                        models.CharField(
                            help_text="One short sentence. Shown under the title and in links.", max_length=200
                        ),
                    ),
                    (
                        "body",
                        localoffer.models.fields.MarkdownContentField("signpost.blocks.ContentStreamBlock", blank=True),
                    ),
                    (
                        "search_words",
                        models.CharField(
                            blank=True, help_text="For a subject that has no category, such as “EHC plan”.", max_length=100
                        ),
                    ),
                    (
                        "need",
                        models.ForeignKey(
                            blank=True,
                            limit_choices_to={"merged_into": None, "vocabulary__code": "need"},
                            null=True,
                            on_delete=django.db.models.deletion.SET_NULL,
                            related_name="+",
                            to="localoffer.term",
                        ),
                    ),
                    (
                        "topic",
                        models.ForeignKey(
                            blank=True,
                            limit_choices_to={"merged_into": None, "vocabulary__code": "topic"},
                            null=True,
                            on_delete=django.db.models.deletion.SET_NULL,
                            related_name="+",
                            to="localoffer.term",
                        ),
                    ),
                ],
                options={
                    "verbose_name": "topic page",
                },
                bases=("wagtailcore.page",),
            ),
            migrations.CreateModel(
                name="GlossaryEntry",
                fields=[
                    ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                    ("term", models.CharField(max_length=120)),
                    ("definition", models.TextField()),
                    (
                        "page",
                        modelcluster.fields.ParentalKey(
                            on_delete=django.db.models.deletion.CASCADE,
                            related_name="entries",
                            to="localoffer.glossarypage",
                        ),
                    ),
                ],
                options={
                    "verbose_name_plural": "glossary entries",
                    "ordering": ["term"],
                },
            ),
            migrations.CreateModel(
                name="YoungPeoplePage",
                fields=[
                    (
                        "topicpage_ptr",
                        models.OneToOneField(
                            auto_created=True,
                            on_delete=django.db.models.deletion.CASCADE,
                            parent_link=True,
                            primary_key=True,
                            serialize=False,
                            to="localoffer.topicpage",
                        ),
                    ),
                ],
                options={
                    "verbose_name": "page for young people",
                },
                bases=("localoffer.topicpage",),
            ),
            migrations.CreateModel(
                name="KeyService",
                fields=[
                    ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                    ("sort_order", models.IntegerField(blank=True, editable=False, null=True)),
                    (
                        "service",
                        models.ForeignKey(
                            on_delete=django.db.models.deletion.CASCADE, related_name="+", to="localoffer.service"
                        ),
                    ),
                    (
                        "page",
                        modelcluster.fields.ParentalKey(
                            on_delete=django.db.models.deletion.CASCADE,
                            related_name="key_services",
                            to="localoffer.topicpage",
                        ),
                    ),
                ],
                options={
                    "ordering": ["sort_order"],
                    "abstract": False,
                },
            ),
            migrations.CreateModel(
                name="KeyGuide",
                fields=[
                    ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                    ("sort_order", models.IntegerField(blank=True, editable=False, null=True)),
                    (
                        "guide",
                        models.ForeignKey(
                            on_delete=django.db.models.deletion.CASCADE, related_name="+", to="localoffer.guidepage"
                        ),
                    ),
                    (
                        "page",
                        modelcluster.fields.ParentalKey(
                            on_delete=django.db.models.deletion.CASCADE,
                            related_name="key_guides",
                            to="localoffer.topicpage",
                        ),
                    ),
                ],
                options={
                    "ordering": ["sort_order"],
                    "abstract": False,
                },
            ),
        ]),
    ]
