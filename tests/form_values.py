"""Read the values that a form shows."""


def get_shown_values(form):
    """Return an unbound form's stored and suggested values, to submit them again."""
    return {field.name: field.initial for field in form if field.initial is not None}
