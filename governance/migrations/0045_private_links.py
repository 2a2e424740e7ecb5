"""Store the hash of each link that has been sent, and record the owners' links that have stopped."""

import hashlib

from django.db import migrations, models
from django.utils import timezone
from django.utils.crypto import salted_hmac


def hash_token(token):
    return hashlib.sha256(token.encode()).hexdigest()


def digest_address(link):
    address = link.owner.email
    if not address or "[erased]" in address:
        address = link.owner.user.email if link.owner.user else ""
    return salted_hmac("address", address.lower(), link.token, algorithm="sha256").hexdigest()


def hash_tokens(apps, schema_editor):
    database = schema_editor.connection.alias
    for name in ("Reviewer", "ConsultationComment"):
        rows = apps.get_model("governance", name).objects.using(database)
        for pk, token in list(rows.values_list("pk", "token")):
            rows.filter(pk=pk).update(token=hash_token(token))

    for link in apps.get_model("governance", "ReportingLink").objects.using(database):
        is_deactivated = link.owner.user and not link.owner.user.is_active
        if is_deactivated or link.fingerprint != digest_address(link):
            link.revoked_on = timezone.localdate()
        link.token = hash_token(link.token)
        link.fingerprint = digest_address(link)  # it is keyed with the token
        link.save()


class Migration(migrations.Migration):
    dependencies = [("governance", "0044_action_reference")]

    operations = [
        migrations.AddField("reportinglink", "revoked_on", models.DateField(blank=True, null=True)),
        migrations.RunPython(hash_tokens),
    ]
