"""Store the hash of each comment's private link."""

import hashlib

from django.db import migrations


def hash_tokens(apps, schema_editor):
    comments = apps.get_model("localoffer", "Comment")._base_manager.using(schema_editor.connection.alias)
    for pk, token in list(comments.values_list("pk", "token")):
        comments.filter(pk=pk).update(token=hashlib.sha256(token.encode()).hexdigest())


class Migration(migrations.Migration):
    dependencies = [("localoffer", "0045_flag_reasons")]

    operations = [migrations.RunPython(hash_tokens)]
