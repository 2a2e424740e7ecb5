"""The number of queries on the clerk's home page, whose tasks are never cached."""

from django.contrib.auth import get_user_model


def test_clerks_dashboard_takes_at_most_45_queries(demonstration, client, django_assert_max_num_queries):
    client.force_login(get_user_model().objects.get(email="clerk@example.org"))
    client.get("/admin/")

    with django_assert_max_num_queries(45):
        response = client.get("/admin/")

    assert "Write the minutes" in response.text
