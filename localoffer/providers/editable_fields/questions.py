"""The field for answers to the Local Offer questions."""

from collections.abc import Iterator, Mapping
from hashlib import sha256
from typing import Any

from django import forms

from localoffer.lib import clusters
from localoffer.listings.questionnaire import SCHOOL_QUESTIONS, SEN_REPORT_QUESTION, OUTPOST_QUESTIONS
from localoffer.models import Kind, Service, ServiceAnswer
from localoffer.providers.editable_fields.base import LONGEST, Change, Field, GoneError, Input, Value, clean_text


class Questions(Field):
    """Local Offer answers. A key names its question. Schools and childcare are asked the fourteen too, and everybody
    what they answered before."""

    is_many = False

    def _questions(self, service: Service) -> list[str]:
        more = {Kind.SETTING: (SEN_REPORT_QUESTION, *SCHOOL_QUESTIONS), Kind.CHILDCARE: SCHOOL_QUESTIONS}.get(Kind(service.kind), ())
        answered = [each.question for each in clusters.parts(service, "answers")]
        return list(dict.fromkeys((*OUTPOST_QUESTIONS, *more, *answered)))

    def _key(self, question: str) -> str:
        return f"{self.code}-{sha256(question.encode()).hexdigest()[:16]}"

    def changes(self, service: Service) -> Iterator[Change]:
        for question in self._questions(service):
            yield Change(self, self._key(question), question)

    def label_on(self, service: Service, key: str, value: Value) -> str:
        asked = (each for each in (*self._questions(service), SEN_REPORT_QUESTION, *SCHOOL_QUESTIONS) if self._key(each) == key)
        return next(asked, self.label)[:300]

    def _found(self, service: Service, key: str) -> ServiceAnswer | None:
        held: list[ServiceAnswer] = clusters.parts(service, "answers")
        return next((each for each in held if self._key(each.question) == key), None)

    def _to_set(self, service: Service, key: str) -> ServiceAnswer:
        question = next((each for each in (*OUTPOST_QUESTIONS, SEN_REPORT_QUESTION, *SCHOOL_QUESTIONS) if self._key(each) == key), "")
        found = self._found(service, key)
        if found is None and not question:
            raise GoneError("This question is no longer used.")
        return found or ServiceAnswer(service=service, question=question)

    def read(self, service: Service, key: str) -> Value:
        found = self._found(service, key)
        return clean_text(found.answer) if found else ""

    def write(self, service: Service, key: str, value: Value) -> None:
        held, answer = clusters.parts(service, "answers"), self._to_set(service, key)
        answer.answer = value
        if answer not in held:
            held.append(answer)

    def keep(self, service: Service, key: str, value: Value, *, by: Any, reason: str) -> None:
        answer = self._to_set(service, key)
        answer._history_user, answer._change_reason = by, reason
        answer.answer = value
        if value:
            answer.save()
        elif answer.pk:
            answer.delete()

    def inputs(self, value: Value, key: str, service: Service) -> Input:
        label = self.label_on(service, key, value)
        rows = forms.Textarea(attrs={"rows": 3})
        return {"": forms.CharField(label=label, max_length=LONGEST, required=False, widget=rows)}

    def initial(self, value: Value) -> dict[str, Any]:
        return {"": value}

    def value(self, cleaned: Mapping[str, Any], old: Value) -> Value:
        return clean_text(cleaned.get("") or "")

    def shown(self, value: Value) -> str:
        return value or ""
