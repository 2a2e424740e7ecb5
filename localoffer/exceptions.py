"""Exceptions shared by the Local Offer's features."""


class ActionError(ValueError):
    """An action cannot be carried out. The message is shown to the user and says why."""
