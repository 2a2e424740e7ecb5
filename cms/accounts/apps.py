from wagtail.users.apps import WagtailUsersAppConfig


class UsersConfig(WagtailUsersAppConfig):
    """Install `wagtail.users` with this site's admin views."""

    user_viewset = "cms.accounts.admin.UserViewSet"
    group_viewset = "cms.accounts.admin.GroupViewSet"
