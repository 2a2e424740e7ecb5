"""System checks that no stored file is forgotten by subject access and erasure."""

from pathlib import Path
from typing import Any

from django.apps import apps
from django.conf import settings
from django.core import checks
from django.db import models

from cms.integrations.personal_data.rules import FILES
from governance.privacy.erasure.cells import get_current_model

_HINT = "Add its reader, or the reason that it needs none, to FILES in cms/integrations/personal_data/rules.py."


def check_file_fields(**kwargs: Any) -> list[checks.CheckMessage]:
    names = {
        f"{get_current_model(model)._meta.label}.{field.name}"
        for model in apps.get_models()
        for field in model._meta.local_concrete_fields
        if isinstance(field, models.FileField | models.BinaryField)
    }
    return _report(names)


def check_folders(**kwargs: Any) -> list[checks.CheckMessage]:
    """A deployment check, so that an operator's own folder never stops a site from starting."""
    backups = Path(settings.BACKUP_DIR or "").resolve()
    folders = (path for path in Path(settings.DATA_DIR).iterdir() if path.is_dir() and path != backups)
    return _report({path.name for path in folders if not path.name.startswith((".", "lost+found"))})


def _report(names: set[str]) -> list[checks.CheckMessage]:
    return [
        checks.Error(f"Subject access and erasure do not cover {name}.", hint=_HINT, id="cms.E001")
        for name in sorted(names - FILES.keys())
    ]
