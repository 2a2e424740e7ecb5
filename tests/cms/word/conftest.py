import pytest
from django.core.files.uploadedfile import SimpleUploadedFile


@pytest.fixture
def upload(signed_in_editor, client):
    return lambda url, data: client.post(url, {"file": SimpleUploadedFile("Travel_policy.docx", data)}, follow=True)


@pytest.fixture
def confirm(client):
    def post(preview, *, tick=True, **changes):
        defaults = {field.name: field.value() or "" for field in preview.context["form"]}
        data = defaults | {"confirm": preview.context["choices"]} | changes
        if tick and (consent := preview.context["form"].consent) is not None:
            data[consent.name] = "on"
        return client.post(preview.context["view"].action_url, data)

    return post
