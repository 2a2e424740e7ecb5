import pytest
from django.contrib.auth.models import Group
from django.core.files.uploadedfile import SimpleUploadedFile


@pytest.fixture
def editor(home, client, django_user_model):
    user = django_user_model.objects.create_user(email="editor@example.org")
    user.groups.add(Group.objects.get(name="Editor"))
    client.force_login(user)
    return user


@pytest.fixture
def upload(editor, client):
    return lambda url, data: client.post(url, {"file": SimpleUploadedFile("Travel_policy.docx", data)}, follow=True)


@pytest.fixture
def confirm(client):
    def post(preview, **changes):
        defaults = {field.name: field.value() or "" for field in preview.context["form"]}
        data = defaults | {"confirm": preview.context["choices"]} | changes
        return client.post(preview.context["view"].action_url, data)

    return post
