"""Convert standard pages to blocks, give the home page a body, and make the menus editable."""

import json
import uuid

import cms.models.footer
import signpost.blocks
import wagtail.fields
from django.db import migrations, models


def revisions_of(apps, app_label, model):
    revisions = apps.get_model("wagtailcore", "Revision").objects
    return revisions.filter(content_type__app_label=app_label, content_type__model=model)


def to_stream(html):
    return json.dumps([{**block, "id": str(uuid.uuid4())} for block in signpost.blocks.blocks_from_html(html or "")])


def convert_rich_text(apps, schema_editor):
    """Rewrite each body as JSON while the column is still text."""
    pages = apps.get_model("cms", "StandardPage").objects
    for pk, html in pages.values_list("pk", "body"):
        pages.filter(pk=pk).update(body=to_stream(html))
    for revision in revisions_of(apps, "cms", "standardpage"):
        revision.content["body"] = to_stream(revision.content.get("body"))
        revision.save(update_fields=["content"])
    # Wagtail's usage report expects a reference in a StreamField to name its block.
    apps.get_model("wagtailcore", "ReferenceIndex").objects.filter(
        content_type__app_label="cms", content_type__model="standardpage", model_path="body."
    ).update(model_path="body.paragraph.")


def keep_sections_in_the_menu(apps, schema_editor):
    """Tick "Show in menus" in revisions too, or publishing an existing draft would remove the menu entry."""
    pages = apps.get_model("wagtailcore", "Page").objects
    for app_label, model in (("localoffer", "localofferpage"), ("cms", "strategiespage")):
        pages.filter(content_type__app_label=app_label, content_type__model=model).update(show_in_menus=True)
        for revision in revisions_of(apps, app_label, model):
            revision.content["show_in_menus"] = True
            revision.save(update_fields=["content"])


class Migration(migrations.Migration):

    dependencies = [
        ('cms', '0006_council_area_code'),
    ]

    operations = [
        migrations.RunPython(convert_rich_text),
        migrations.RunPython(keep_sections_in_the_menu),
        migrations.CreateModel(
            name='FooterSettings',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('links', wagtail.fields.StreamField([('page', 2), ('url', 5)], blank=True, block_lookup={0: ('wagtail.blocks.PageChooserBlock', (['cms.StandardPage', 'localoffer.LocalOfferPage', 'localoffer.GuideIndexPage', 'localoffer.GuidePage'],), {'help_text': 'The link is hidden while the page is unpublished.'}), 1: ('wagtail.blocks.CharBlock', (), {'help_text': 'Leave blank to use the page title.', 'label': 'Link text', 'required': False}), 2: ('wagtail.blocks.StructBlock', [[('page', 0), ('text', 1)]], {'icon': 'doc-empty'}), 3: ('wagtail.blocks.CharBlock', (), {'label': 'Link text'}), 4: ('wagtail.blocks.CharBlock', (), {'help_text': 'A path on this site or a full web address.', 'label': 'URL', 'validators': [cms.models.footer.validate_link]}), 5: ('wagtail.blocks.StructBlock', [[('text', 3), ('url', 4)]], {'icon': 'link', 'label': 'Web address'})}, default=cms.models.footer.default_links, help_text='Shown on every page. Keep the links to your accessibility statement and privacy notice.')),
            ],
            options={
                'verbose_name': 'footer links',
                'verbose_name_plural': 'footer links',
            },
        ),
        migrations.AlterModelOptions(
            name='standardpage',
            options={'verbose_name': 'standard page'},
        ),
        migrations.AddField(
            model_name='homepage',
            name='body',
            field=signpost.blocks.ContentField('signpost.blocks.ContentStreamBlock', blank=True, help_text='Shown below the links to browse by age and need.'),
        ),
        migrations.AlterField(
            model_name='homepage',
            name='example',
            field=models.CharField(default='For example: swimming near CV6, help with sleep, how to ask for an EHC plan', max_length=160, verbose_name='search hint'),
        ),
        migrations.AlterField(
            model_name='standardpage',
            name='body',
            field=signpost.blocks.ContentField('cms.models.standard.StandardStreamBlock', blank=True),
        ),
        migrations.AlterField(
            model_name='standardpage',
            name='introduction',
            field=models.TextField(blank=True, help_text='One or two sentences, shown below the title.'),
        ),
        migrations.AlterField(
            model_name='standardpage',
            name='is_about_danger',
            field=models.BooleanField(default=False, help_text='For pages about danger or abuse. Also adds an “Exit this page” button.', verbose_name='show crisis contacts'),
        ),
        migrations.AlterField(
            model_name='standardpage',
            name='shows_contacts',
            field=models.BooleanField(default=False, help_text='Shows the phone number, email and postal address from the site settings.', verbose_name='show contact details'),
        ),
    ]
