"""The groups that control access to admin views.

Authority to decide comes from an appointment (`governance.Appointment`), never from a group.
"""

from collections.abc import Iterable
from dataclasses import dataclass, field
from itertools import product

from django.contrib.auth.models import Group, Permission
from django.db.models import Q
from wagtail.models import Collection, GroupCollectionPermission, GroupPagePermission, Page

from cms.models import HomePage, NewsIndexPage, StrategiesPage

VIEW = ("view",)
EDIT = ("view", "add", "change")
WRITE = ("add_page", "change_page")
PUBLISH = (*WRITE, "publish_page", "lock_page", "unlock_page")
# Without "change_page", Wagtail lets people edit only the pages that they added.
PUBLISH_OWN = ("add_page", "publish_page")
UPLOAD = ("add_image", "change_image", "choose_image", "add_document", "change_document", "choose_document")


@dataclass(frozen=True, slots=True)
class Role:
    """A group and its permissions.

    `models` maps an app label or "app.model" to permission actions, excluding the models in `without`. `pages` maps
    a page type to the page permissions for that subtree. `purpose` is the line under the role on the invitation form.
    """

    name: str
    models: dict[str, tuple[str, ...]] = field(default_factory=dict)
    without: tuple[str, ...] = ()
    pages: dict[type[Page], tuple[str, ...]] = field(default_factory=dict)
    uploads: tuple[str, ...] = ()
    purpose: str = ""


ROLES = (
    Role(
        "Editor",
        {
            "localoffer": (*EDIT, "delete"),
            "cms.accessibilitysettings": ("view", "change"),
            "cms.alertbanner": (*EDIT, "delete"),
            "cms.footersettings": ("view", "change"),
            "cms.privacysettings": ("view", "change"),
            "search.crisiscontact": (*EDIT, "delete"),
            "search.synonymgroup": (*EDIT, "delete"),
            "search.practicequestion": (*EDIT, "delete"),
            "search.unmetneed": VIEW,
            "simple_translation": ("submit",),
            "wagtailredirects": (*EDIT, "delete"),
        },
        without=("localoffer.webhook", "localoffer.webhookmessage"),
        pages={HomePage: PUBLISH},
        uploads=UPLOAD,
        purpose="Keeps listings, guides and pages up to date, and helps to write drafts.",
    ),
    Role(
        "Moderator",
        {
            "localoffer.comment": ("view", "change", "read"),
            "localoffer.service": (*VIEW, "suspend"),
            "localoffer.patch": ("view", "change"),
            "localoffer.claim": ("view", "change"),
            "localoffer.provideraccess": ("view", "change"),
        },
        purpose="Answers comments, reads safeguarding alerts and checks providers’ changes.",
    ),
    Role(
        "Governance officer",
        {"governance": VIEW},
        pages={NewsIndexPage: PUBLISH_OWN},
        purpose="The clerk. Runs meetings, records decisions and keeps the list of members.",
    ),
    Role(
        "Lead officer",
        {"governance": VIEW, "search.unmetneed": VIEW},
        pages={StrategiesPage: WRITE, NewsIndexPage: PUBLISH_OWN},
        uploads=UPLOAD,
        purpose="Writes and submits strategies, and manages the action plan.",
    ),
    Role(
        "Chair",
        {"governance": VIEW},
        purpose="Confirms a board’s decisions. Also suits a director who follows progress and changes nothing.",
    ),
    Role("Cabinet Member", {"governance": VIEW}, purpose="Confirms their own decisions and responds to scrutiny."),
    Role(
        "Scrutiny officer", {"governance": VIEW}, purpose="Records scrutiny’s questions, recommendations and call-ins."
    ),
    Role(
        "Board member",
        {"governance.paper": VIEW, "governance.meetingaction": VIEW},
        purpose="Reads their own board’s papers and updates their own actions.",
    ),
    Role(
        "Action owner", {"governance.meetingaction": VIEW}, purpose="Reports progress on the actions assigned to them."
    ),
    Role(
        "Responder",
        {"governance.meetingaction": VIEW},
        purpose="Answers scrutiny for the Cabinet or a Cabinet Member. Often a director.",
    ),
    Role(
        "Monitoring officer",
        {"governance": VIEW},
        purpose="Redacts published text, and is told who gains access to exempt items.",
    ),
    Role("Data protection officer", {"governance": VIEW}, purpose="Handles subject access, erasure and retention."),
    Role(
        "Auditor",
        {"governance": (*VIEW, "read"), "localoffer": VIEW, "search": VIEW, "cms": VIEW},
        purpose="Reads governance records, including exempt items, and listings. Changes nothing.",
    ),
    # No permissions on groups: whoever can edit a group can give themselves any permission.
    Role(
        "Administrator",
        {
            "cms": (*EDIT, "delete"),
            "wagtailcore": VIEW,
            "wagtailcore.locale": (*EDIT, "delete"),
            "wagtailredirects": (*EDIT, "delete"),
            "localoffer.reviewrule": EDIT,
            "localoffer.webhook": (*EDIT, "delete"),
            "localoffer.webhookmessage": VIEW,
        },
        uploads=("add_image",),  # for the logo, without opening drafts' pictures
        purpose="Invites users, and manages settings, redirects and webhooks.",
    ),
)


def create_roles() -> None:
    """Create each role's group and reset its permissions. Idempotent. The pages in `Role.pages` must exist."""
    for role in ROLES:
        group, _ = Group.objects.get_or_create(name=role.name)
        group.permissions.set([*_admin_access_permissions(), *_permissions(role)])
        _set_page_permissions(group, role.pages)
        _set_upload_permissions(group, role.uploads)


def _admin_access_permissions() -> Iterable[Permission]:
    return Permission.objects.filter(content_type__app_label="wagtailadmin", codename="access_admin")


def _permissions(role: Role) -> Iterable[Permission]:
    included = Q(pk__in=[])
    for name, verbs in role.models.items():
        app, _, model = name.partition(".")
        scope = Q(content_type__app_label=app) & (Q(content_type__model=model) if model else Q())
        for verb in verbs:
            included |= scope & Q(codename__startswith=f"{verb}_")
    excluded = Q(pk__in=[])
    for name in role.without:
        app, _, model = name.partition(".")
        excluded |= Q(content_type__app_label=app, content_type__model=model)
    return Permission.objects.filter(included).exclude(excluded).exclude(codename__contains="_historical")


def _set_page_permissions(group: Group, pages: dict[type[Page], tuple[str, ...]]) -> None:
    GroupPagePermission.objects.filter(group=group).delete()
    for page_type, codenames in pages.items():
        roots = page_type.objects.all()  # each language has its own home page
        permissions = Permission.objects.filter(content_type__app_label="wagtailcore", codename__in=codenames)
        for page, permission in product(roots, permissions):
            GroupPagePermission.objects.create(group=group, page=page, permission=permission)


def _set_upload_permissions(group: Group, codenames: tuple[str, ...]) -> None:
    GroupCollectionPermission.objects.filter(group=group).delete()
    root = Collection.get_first_root_node()
    apps = ["wagtailimages", "wagtaildocs"]
    for permission in Permission.objects.filter(content_type__app_label__in=apps, codename__in=codenames):
        GroupCollectionPermission.objects.create(group=group, collection=root, permission=permission)
