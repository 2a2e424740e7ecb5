"""Extensions to Django's database layer."""
