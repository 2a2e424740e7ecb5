"""Django settings. Values that differ between deployments come from environment variables or a `.env` file."""

import os
import re
import secrets
import time
from datetime import date
from pathlib import Path
from urllib.parse import urlsplit

import environ
from django.conf.locale import LANG_INFO
from django.core.exceptions import ImproperlyConfigured

from signpost.inputs import limits
from signpost.inputs.mail_settings import parse_backend_settings, validate_mailbox
from signpost.inputs.oidc import validate_provider
from signpost.resources import public_templates_directory, site_directory

BASE_DIR = site_directory()
env = environ.Env()
env.read_env(BASE_DIR / ".env")
# Each request already has its own thread, so multithreaded matrix multiplication only adds contention. NumPy reads
# this on first import, which happens later.
os.environ.setdefault("OPENBLAS_NUM_THREADS", "1")

# Data directory and site identity

DATA_DIR = Path(env("DATA_DIR", default=str(BASE_DIR / "var"))).resolve()
DATA_DIR.mkdir(parents=True, exist_ok=True)
# For the files that can be rebuilt, if DATA_DIR is shared. Read it with `signpost.local_disk.get_local_dir()`.
LOCAL_DIR = None
if env("LOCAL_DIR", default=""):
    LOCAL_DIR = Path(env("LOCAL_DIR")).resolve()
    LOCAL_DIR.mkdir(parents=True, exist_ok=True)


def _get_or_create_secret(path: Path) -> str:
    """Return the secret key in `path`, generating an owner-only file on the first run."""
    try:
        with os.fdopen(os.open(path, os.O_CREAT | os.O_EXCL | os.O_WRONLY, 0o600), "w") as file:
            file.write(secrets.token_urlsafe(50))
    except FileExistsError:
        pass
    # Another container that started at the same moment may have made the file, and not yet written to it.
    for _ in range(100):
        if secret := path.read_text():
            return secret
        time.sleep(0.1)
    raise ImproperlyConfigured(f"{path} is empty. Restore it from a backup, or delete it to make a new key.")


SECRET_KEY = env("SECRET_KEY", default="") or _get_or_create_secret(DATA_DIR / "secret_key")
SECRET_KEY_FALLBACKS = [key.strip() for key in env.list("SECRET_KEY_FALLBACKS", default=[]) if key.strip()]
OPAQUE_ID_KEY = env("OPAQUE_ID_KEY", default="")
DEBUG = env.bool("DEBUG", default=False)
PORT = env.int("PORT", default=8000)
SITE_URL = env("SITE_URL", default=f"http://127.0.0.1:{PORT}").rstrip("/")
_site = urlsplit(SITE_URL)
IS_HTTPS = _site.scheme == "https"
ALLOWED_HOSTS = env.list("ALLOWED_HOSTS", default=[_site.hostname, "127.0.0.1", "localhost"])
TRUSTED_PROXIES = env.list("TRUSTED_PROXIES", default=["127.0.0.1", "::1"])
WEB_WORKERS = env.int("WEB_WORKERS", default=0)
CSRF_TRUSTED_ORIGINS = [f"{_site.scheme}://{_site.netloc}"]

# Overrides the date for search and freshness checks. The ledger always uses the real date.
TODAY = date.fromisoformat(env("TODAY")) if env("TODAY", default="") else None
if TODAY and IS_HTTPS:
    raise ImproperlyConfigured("TODAY is only for tests and demos. Unset it, or use an http SITE_URL.")

# Applications

INSTALLED_APPS = [
    "cms",
    "cms.launch",
    "localoffer",
    "governance",
    "search",
    "signpost",  # for its templates
    "signpost.internals",
    "wagtail.contrib.forms",
    "wagtail.contrib.redirects",
    "wagtail.contrib.settings",
    "wagtail.contrib.simple_translation",
    "wagtail.contrib.typed_table_block",
    "wagtail.embeds",
    "wagtail.locales",
    "wagtail.sites",
    "cms.accounts.apps.UsersConfig",  # wagtail.users
    "cms.admin.apps.SnippetsConfig",  # wagtail.snippets
    "wagtail.documents",
    "cms.media.apps.ImagesConfig",  # wagtail.images
    "wagtail.search",
    "wagtail.admin",
    "wagtail",
    "wagtail_modeladmin",
    "modelcluster",
    "taggit",
    "simple_history",
    "allauth",
    "allauth.account",
    "allauth.mfa",
    "allauth.socialaccount",
    "allauth.socialaccount.providers.openid_connect",
    "django_tasks",
    "django_tasks_db",
    "csp",
    "django.contrib.auth",
    "django.contrib.contenttypes",
    "django.contrib.humanize",
    "django.contrib.sessions",
    "django.contrib.sitemaps",
    "django.contrib.messages",
    "whitenoise.runserver_nostatic",
    "django.contrib.staticfiles",
]

MIDDLEWARE = [
    "cms.operations.server.probes.HealthProbeMiddleware",
    "cms.operations.logs.middleware.RequestLogMiddleware",
    "django.middleware.security.SecurityMiddleware",
    "whitenoise.middleware.WhiteNoiseMiddleware",
    "cms.usage.middleware.UsageMiddleware",
    "cms.middleware.page_cache.PageCacheMiddleware",
    "cms.middleware.compression.CompressionMiddleware",
    "django.middleware.http.ConditionalGetMiddleware",
    "django.contrib.sessions.middleware.SessionMiddleware",
    "django.middleware.common.CommonMiddleware",
    "signpost.inputs.uploads.RequestSizeMiddleware",
    "django.middleware.csrf.CsrfViewMiddleware",
    "django.contrib.auth.middleware.AuthenticationMiddleware",
    "cms.accounts.sign_in.middleware.SecondFactorMiddleware",
    "governance.middleware.PublicReadingMiddleware",
    "governance.middleware.OfficerReadingMiddleware",
    "cms.middleware.form_guard.FormGuardMiddleware",
    "django.contrib.messages.middleware.MessageMiddleware",
    "django.middleware.clickjacking.XFrameOptionsMiddleware",
    "cms.middleware.headers.ContentSecurityPolicyMiddleware",
    "cms.middleware.headers.HeadersMiddleware",
    "allauth.account.middleware.AccountMiddleware",
    "simple_history.middleware.HistoryRequestMiddleware",
    "cms.redirects.middleware.RedirectMiddleware",
    "signpost.pages.publishing.PageRefusedMiddleware",
    "cms.middleware.demo_marker.DemoMarkerMiddleware",
    "cms.middleware.storage_errors.StorageErrorMiddleware",
]

ROOT_URLCONF = "cms.urls"
WSGI_APPLICATION = "cms.wsgi.application"
DEFAULT_AUTO_FIELD = "django.db.models.BigAutoField"

_context_processors = [
    "django.template.context_processors.request",
    "django.contrib.auth.context_processors.auth",
    "django.contrib.messages.context_processors.messages",
]
TEMPLATES = [
    {  # public pages
        "BACKEND": "django.template.backends.jinja2.Jinja2",
        "DIRS": [public_templates_directory()],
        "OPTIONS": {"environment": "cms.templating.environment.environment", "context_processors": _context_processors},
    },
    {  # the admin and accounts, which extend Wagtail's and allauth's own
        "BACKEND": "django.template.backends.django.DjangoTemplates",
        "APP_DIRS": True,
        "OPTIONS": {"context_processors": _context_processors, "builtins": ["cms.templatetags.times"]},
    },
]

# Database, search and background tasks

DATABASES = {"default": env.db("DATABASE_URL", default=f"sqlite:///{DATA_DIR / 'signpost.sqlite3'}")}
DATABASES["default"]["ENGINE"] = DATABASES["default"]["ENGINE"].replace("django.db.backends", "signpost.database")
if DATABASES["default"]["ENGINE"].endswith("sqlite3"):
    DATABASES["default"]["OPTIONS"] = {
        # Take the write lock at the start, so that two officers cannot both see an item as undecided.
        "transaction_mode": "IMMEDIATE",
        "timeout": 20,
        # One approval runs more distinct statements than the default of 128, so each would be compiled every time.
        "cached_statements": 1024,
        # With NORMAL, a power cut can undo a commit that the user has already seen succeed.
        "init_command": "PRAGMA journal_mode=WAL; PRAGMA synchronous=FULL;",
    }
else:
    # PostgreSQL's JIT can spend up to a minute compiling the query for an officer's exempt items, which then runs in
    # milliseconds.
    DATABASES["default"].setdefault("OPTIONS", {}).setdefault("options", "-c jit=off")
CACHES = {
    "default": {
        "BACKEND": "cms.operations.server.cache.DefaultCache",
        "KEY_FUNCTION": "signpost.internals.cache_keys.make_default_key",
    },
    # Rate limits, and the results of `localoffer.text_checks`.
    "shared": {"BACKEND": "cms.operations.server.cache.SharedCache", "LOCATION": "signpost_cache"},
    "pages": {
        "BACKEND": "django.core.cache.backends.locmem.LocMemCache",
        "LOCATION": "pages",
        "TIMEOUT": 3600,
        "OPTIONS": {"MAX_ENTRIES": 300},
    },
    "renditions": {
        "BACKEND": "django.core.cache.backends.locmem.LocMemCache",
        "LOCATION": "renditions",
        "KEY_FUNCTION": "signpost.internals.cache_keys.make_rendition_key",
    },
}
PAGE_CACHE = env.bool("PAGE_CACHE", default=not DEBUG)
SEARCH_URL = env.list("SEARCH_URL", default=[])
if not all(url.startswith(("http://", "https://")) for url in SEARCH_URL):
    raise ImproperlyConfigured("Each URL in SEARCH_URL must start with http:// or https://.")
# Unique per site, because sites may share a cluster. All of a site's web servers use the same index.
SEARCH_INDEX = env("SEARCH_INDEX", default="") or re.sub(r"[^a-z0-9.]+", "-", f"signpost-{_site.netloc}".lower())
SEARCH_API_KEY = env("SEARCH_API_KEY", default="")
SEARCH_CA_FILE = env("SEARCH_CA_FILE", default="")
SEARCH_AUTO_REFRESH = env.bool("SEARCH_AUTO_REFRESH", default=True)
_task_backends = {
    "immediate": "django_tasks.backends.immediate.ImmediateBackend",
    "database": "django_tasks_db.DatabaseBackend",
}
_tasks = env("TASKS", default="") or "immediate"
if _tasks not in _task_backends:
    raise ImproperlyConfigured("TASKS must be immediate or database.")
TASKS = {
    # Wagtail's tasks never wait: the guards on governed documents read its reference index, and a deleted file must go.
    "default": {"BACKEND": _task_backends["immediate"]},
    "background": {"BACKEND": _task_backends[_tasks], "QUEUES": ["email", "webhooks", "imports", "packs"]},
}

# Ledger checkpoints: the origin name, the signing key and the co-signers' keys

CHECKPOINT_ORIGIN = env("CHECKPOINT_ORIGIN", default="") or f"{_site.netloc}/ledger"
CHECKPOINT_KEY = env("CHECKPOINT_KEY", default="")
CHECKPOINT_PARTNER_KEYS = env.list("CHECKPOINT_PARTNER_KEYS", default=[])
CHECKPOINT_MAIL_TO = env.list("CHECKPOINT_MAIL_TO", default=[])

# Nightly backups

BACKUP_DIR = env("BACKUP_DIR", default="")
BACKUP_KEEP = env.int("BACKUP_KEEP", default=14)
if BACKUP_KEEP < 1:
    raise ImproperlyConfigured("BACKUP_KEEP must be at least 1.")

# Language and time

LANGUAGE_CODE = "en-gb"
# Languages that are widely spoken in England and that Django does not list.
LANG_INFO["gu"] = {"bidi": False, "code": "gu", "name": "Gujarati", "name_local": "ગુજરાતી"}
LANG_INFO["ps"] = {"bidi": True, "code": "ps", "name": "Pashto", "name_local": "پښتو"}
LANG_INFO["so"] = {"bidi": False, "code": "so", "name": "Somali", "name_local": "Soomaali"}
# The languages that an administrator can add as locales. Each code is also the URL prefix of its translations.
_codes = "ar bg bn ckb cs cy es fa fr gu hi hu it lt lv ml ne pa pl ps pt ro ru sk so sq sw ta tr uk ur vi zh-hans"
TRANSLATION_LANGUAGES = {code: str(LANG_INFO[code]["name"]) for code in _codes.split()}
LANGUAGES = [(LANGUAGE_CODE, "English"), *sorted(TRANSLATION_LANGUAGES.items(), key=lambda language: language[1])]
WAGTAIL_CONTENT_LANGUAGES = LANGUAGES
WAGTAIL_I18N_ENABLED = True
TIME_ZONE = "Europe/London"
USE_TZ = True
FORMAT_MODULE_PATH = "cms.locale"

# Files

STATIC_URL = "static/"
STATIC_ROOT = (LOCAL_DIR or DATA_DIR) / "static"
MEDIA_URL = "media/"
MEDIA_ROOT = DATA_DIR / "media"
STORAGES = {
    "default": {"BACKEND": "signpost.durable_files.WholeFileStorage"},
    "staticfiles": {"BACKEND": "cms.operations.server.static_storage.StaticStorage"},
}
WHITENOISE_USE_FINDERS = DEBUG

# Authentication

AUTH_USER_MODEL = "cms.User"
AUTHENTICATION_BACKENDS = ["allauth.account.auth_backends.AuthenticationBackend"]
AUTH_PASSWORD_VALIDATORS = [
    {"NAME": "django.contrib.auth.password_validation.UserAttributeSimilarityValidator"},
    {"NAME": "django.contrib.auth.password_validation.MinimumLengthValidator", "OPTIONS": {"min_length": 12}},
    {"NAME": "django.contrib.auth.password_validation.CommonPasswordValidator"},
]
LOGIN_URL = "account_login"
LOGIN_REDIRECT_URL = "wagtailadmin_home"
ACCOUNT_ADAPTER = "cms.accounts.adapter.AccountAdapter"
ACCOUNT_FORMS = {
    "reset_password": "cms.accounts.forms.ResetPasswordForm",
    "user_token": "cms.accounts.forms.UserTokenForm",
}
ACCOUNT_CHANGE_EMAIL = True  # one address per account, replaced once the new one is confirmed
ACCOUNT_LOGIN_ON_PASSWORD_RESET = True  # two-factor authentication still applies
ACCOUNT_REAUTHENTICATION_REQUIRED = True
ACCOUNT_USER_MODEL_USERNAME_FIELD = None
ACCOUNT_LOGIN_METHODS = {"email"}
ACCOUNT_SIGNUP_FIELDS = ["email*", "password1*", "password2*"]
ACCOUNT_LOGOUT_REDIRECT_URL = "/"
SESSION_EXPIRE_AT_BROWSER_CLOSE = True  # staff share computers
ACCOUNT_SESSION_REMEMBER = False  # no "Remember me" box
ACCOUNT_EMAIL_SUBJECT_PREFIX = f"[{_site.netloc}] "  # allauth's default is the request's Host header
MFA_SUPPORTED_TYPES = ["totp", "recovery_codes"]
# allauth's default guards against signing up with someone else's address. Nobody can sign up here.
MFA_ALLOW_UNVERIFIED_EMAIL = True
MFA_TOTP_ISSUER = "Signpost"
MFA_ADAPTER = "cms.accounts.sign_in.second_factor.MFAAdapter"
SOCIALACCOUNT_ADAPTER = "cms.accounts.sign_in.single_sign_on.SocialAccountAdapter"
OIDC_ISSUER = env("OIDC_ISSUER", default="").rstrip("/")
OIDC_CLIENT_ID = env("OIDC_CLIENT_ID", default="")
OIDC_CLIENT_SECRET = env.str("OIDC_CLIENT_SECRET", default="")
OIDC_NAME = env("OIDC_NAME", default="") or "Microsoft"
OIDC_TRUST_SECOND_FACTOR = env.bool("OIDC_TRUST_SECOND_FACTOR", default=False)
validate_provider(OIDC_ISSUER, OIDC_CLIENT_ID, OIDC_CLIENT_SECRET)

# Mail

_email = env.email_url("EMAIL_URL", default="consolemail://", backend=env("EMAIL_BACKEND", default=""))
# The console backend would write one-time links to a live site's log.
CAN_SEND_EMAIL = not (IS_HTTPS and _email["EMAIL_BACKEND"] == "django.core.mail.backends.console.EmailBackend")
if not CAN_SEND_EMAIL:
    _email["EMAIL_BACKEND"] = "signpost.mail.DiscardingBackend"
EMAIL_DELIVERY_BACKEND = _email.pop("EMAIL_BACKEND")
globals().update(_email)
EMAIL_BACKEND = "signpost.background.mail.QueuedEmailBackend"  # for the emails of Wagtail and allauth
EMAIL_TIMEOUT = 30  # seconds; a stalled mail server would otherwise stop all email
MAIL_FROM = env("MAIL_FROM", default="")
DEFAULT_FROM_EMAIL = SERVER_EMAIL = MAIL_FROM or "signpost@localhost"
BOUNCE_MAILBOX_URL = env("BOUNCE_MAILBOX_URL", default="")
BOUNCE_TENANT_ID = env("BOUNCE_TENANT_ID", default="")
BOUNCE_CLIENT_ID = env("BOUNCE_CLIENT_ID", default="")
BOUNCE_CLIENT_SECRET = env.str("BOUNCE_CLIENT_SECRET", default="")
validate_mailbox(BOUNCE_MAILBOX_URL, (BOUNCE_TENANT_ID, BOUNCE_CLIENT_ID, BOUNCE_CLIENT_SECRET))

# Security

SECURE_SSL_REDIRECT = IS_HTTPS
SECURE_HSTS_SECONDS = 31_536_000 if IS_HTTPS else 0
SECURE_HSTS_INCLUDE_SUBDOMAINS = IS_HTTPS
SESSION_COOKIE_SECURE = IS_HTTPS
CSRF_COOKIE_SECURE = IS_HTTPS
SECURE_REFERRER_POLICY = "same-origin"
SECURE_PROXY_SSL_HEADER = ("HTTP_X_FORWARDED_PROTO", "https") if IS_HTTPS else None
X_FRAME_OPTIONS = "SAMEORIGIN"
CSRF_FAILURE_VIEW = "cms.views.csrf_failure"
CONTENT_SECURITY_POLICY = {
    "DIRECTIVES": {
        "default-src": ["'self'"],
        "img-src": ["'self'", "data:"],
        # The video block's players, which load only when the reader presses play.
        "frame-src": ["'self'", "https://www.youtube-nocookie.com", "https://player.vimeo.com"],
        "object-src": ["'none'"],
        "base-uri": ["'self'"],
        "form-action": ["'self'"],
        "frame-ancestors": ["'self'"],
    }
}

# Maps. The headers middleware adds the tile server to the Content Security Policy of pages that have a map.

MAP_TILE_URL = env("MAP_TILE_URL", default="https://tile.openstreetmap.org/{z}/{x}/{y}.png")
MAP_ATTRIBUTION = env(
    "MAP_ATTRIBUTION", default='© <a href="https://www.openstreetmap.org/copyright">OpenStreetMap</a> contributors'
)

# Wagtail

WAGTAIL_SITE_NAME = "Signpost"
FILTERS_EMPTY_CHOICE_LABEL = "All"
WAGTAILADMIN_BASE_URL = SITE_URL
WAGTAILADMIN_LOGIN_URL = "account_login"
WAGTAIL_PASSWORD_RESET_ENABLED = False  # allauth handles password resets
WAGTAIL_PASSWORD_REQUIRED_TEMPLATE = "cms/password_required.html"  # noqa: S105 (a template name)
WAGTAILDOCS_PASSWORD_REQUIRED_TEMPLATE = WAGTAIL_PASSWORD_REQUIRED_TEMPLATE
WAGTAIL_EMAIL_MANAGEMENT_ENABLED = False  # an address changed there would leave the old one able to reset the password
WAGTAIL_GRAVATAR_PROVIDER_URL = None
WAGTAIL_USER_TIME_ZONES = [TIME_ZONE]  # meetings and deadlines use local time
WAGTAIL_ENABLE_UPDATE_CHECK = False  # it would call a third party from each editor's browser
WAGTAILDOCS_SERVE_METHOD = "serve_view"
DATA_UPLOAD_MAX_NUMBER_FIELDS = limits.MAX_FORM_FIELDS
DATA_UPLOAD_MAX_MEMORY_SIZE = limits.MAX_FORM_TEXT_BYTES
WAGTAILDOCS_DOCUMENT_FORM_BASE = "cms.media.documents.DocumentForm"
WAGTAILDOCS_MAX_UPLOAD_SIZE = limits.MAX_DOCUMENT_BYTES
WAGTAILIMAGES_MAX_UPLOAD_SIZE = limits.MAX_IMAGE_BYTES
WAGTAILIMAGES_EXTENSIONS = ["avif", "gif", "heic", "heif", "jfif", "jpg", "jpeg", "png", "webp"]
WAGTAILIMAGES_IMAGE_FORM_BASE = "cms.media.uploads.ImageForm"
# Every workflow is an edition's approval round, and exempt titles must not be emailed.
WAGTAILADMIN_NOTIFICATION_INCLUDE_SUPERUSERS = False
WAGTAIL_FINISH_WORKFLOW_ACTION = "governance.documents.publishing.publish_adopted"
WAGTAILSEARCH_BACKENDS = {"default": {"BACKEND": "wagtail.search.backends.database"}}
# Blocks that show an app's current data. They join the shared blocks (signpost/blocks) on every page type.
LIVE_BLOCKS = {
    "shared_contact": "localoffer.shared_contacts.blocks.SharedContactBlock",
    "listings_by_topic": "localoffer.listings.blocks.ListingsByTopicBlock",
    "indicator_chart": "governance.plan.public.blocks.IndicatorChartBlock",
    "plan_priority": "governance.plan.public.blocks.PlanPriorityBlock",
}
SIMPLE_HISTORY_REVERT_DISABLED = True

# Logging. Never log query strings: they may contain a child's needs and postcode.

OPERATOR_EMAIL = env.list("OPERATOR_EMAIL", default=[])
LOGGING = {
    "version": 1,
    "disable_existing_loggers": False,
    "formatters": {"line": {"()": "cms.operations.logs.formatting.LogFormatter"}},
    "filters": {"probes": {"()": "cms.operations.server.probes.NotReadyFilter"}},
    "handlers": {
        "console": {"class": "logging.StreamHandler", "formatter": "line"},
        "operator": {"class": "cms.operations.logs.error_emails.OperatorEmailHandler"},
    },
    "root": {"handlers": ["console", "operator"], "level": "WARNING"},
    "loggers": {
        "django": {"handlers": ["console", "operator"], "level": "WARNING", "propagate": False},
        "django.request": {"filters": ["probes"]},
        # It logs a traceback for every failed attempt. The search app logs an outage in one line.
        "elastic_transport": {"level": "ERROR"},
        # It warns of unreadable characters even in an empty file, and does not say which file.
        "bs4.dammit": {"level": "ERROR"},
        # It warns while it lists the fonts, the first time that it is imported.
        "matplotlib.font_manager": {"level": "ERROR"},
        # Without HarfBuzz-Subset, it warns for each font of each PDF, although the PDF is sound.
        "weasyprint": {"level": "ERROR"},
    },
}

# The email backend's own settings come last, so that a clash with any of the above is noticed.

globals().update(parse_backend_settings(env("EMAIL_BACKEND_SETTINGS", default=""), defined=globals()))
