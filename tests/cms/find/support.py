from django.contrib.auth.models import Group

from cms.find.admin import KINDS, find_groups
from cms.find.query import parse_query
from cms.models import User


def create_user(role):
    user = User.objects.create_user(f"user{User.objects.count()}@example.org")
    return add_role(user, role)


def add_role(user, role):
    user.groups.add(Group.objects.get(name=role))
    return User.objects.get(pk=user.pk)


def find(user, text, kind=None):
    """Return the results by kind."""
    return {group.kind.slug: group.results for group in find_groups(user, parse_query(text), KINDS.get(kind))}


def assert_results_open(client, user, found):
    client.force_login(user)
    for url in {result.url for results in found.values() for result in results}:
        assert client.get(url).status_code == 200, url
