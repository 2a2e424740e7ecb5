"""Give classes the methods, properties and constructors that they had in earlier releases."""

import warnings
from functools import partial
from pkgutil import resolve_name
from typing import Any

from django.apps import apps

from signpost.renamed import call_when_imported, renamed_members


class RenamedMember:
    """A descriptor that forwards an old attribute to its new name, or to an adapter at `module:function`."""

    def __init__(self, old: str, new: str) -> None:
        self.old = old
        self.new = new

    def __get__(self, instance: Any, owner: type) -> Any:
        if instance is not None:  # Django inspects every attribute of some classes, which must not warn
            self._warn()
        if ":" in self.new:
            return resolve_name(self.new).__get__(instance, owner)
        return getattr(owner if instance is None else instance, self.new)

    def __set__(self, instance: Any, value: Any) -> None:
        self._warn()
        setattr(instance, self.new, value)

    def _warn(self) -> None:
        warnings.warn(f"{self.old} is now {self.new}.", DeprecationWarning, stacklevel=3)


def add_renamed_members() -> None:
    """Add each old member to its class once that is loaded, so that no command starts by importing a heavy library."""
    for old, new in renamed_members().items():
        module = old.partition(":")[0]
        call_when_imported(module, partial(_add_member, old, new))


def _add_member(old: str, new: str) -> None:
    """Add the member to its class and, for a queryset, to the managers that copied its methods."""
    managers: set[Any] = {type(manager) for model in apps.get_models() for manager in model._meta.managers}
    location, _, name = old.rpartition(".")
    owner = resolve_name(location)
    for cls in (owner, *(manager for manager in managers if owner in manager._queryset_class.__mro__)):
        setattr(cls, name, RenamedMember(old, new))


class OldConstructor(type):
    """The metaclass of a subclass whose `__new__` builds its base from old arguments. `isinstance` checks the base."""

    def __instancecheck__(cls, instance: Any) -> bool:
        return isinstance(instance, cls.__bases__[0])
