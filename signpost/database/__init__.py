"""Extensions to Django's database layer, including backends that keep table versions."""
