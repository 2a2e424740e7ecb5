import pytest
from pytest_django.asserts import assertTemplateUsed

MISSING = "/admin/collections/999999/"


def test_a_replaced_view_needs_admin_access(client, home):
    assert "login" in client.get(MISSING).url


@pytest.mark.everyday
def test_a_replaced_view_has_the_admins_404_page_and_is_not_stored(client, administrator, home):
    client.force_login(administrator)

    response = client.get(MISSING)

    assert response.status_code == 404
    assertTemplateUsed(response, "wagtailadmin/404.html")
    assert "no-store" in response["Cache-Control"]
