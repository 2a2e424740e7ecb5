"""The live block that lists services about a topic."""

from typing import Any
from urllib.parse import urlencode

from django.urls import reverse
from wagtail import blocks

from localoffer.listings.related import listings_about
from localoffer.models import Term
from signpost.blocks import LiveBlock


def _topic_choices() -> list[tuple[str, str]]:
    return sorted(((term.code, term.public_name) for term in Term.objects.of("topic")), key=lambda choice: choice[1])


class ListingsByTopicBlock(LiveBlock):
    topic = blocks.ChoiceBlock(choices=_topic_choices)

    def snapshot_value(self, value: Any) -> dict[str, Any]:
        term = Term.everything.of("topic").filter(code=value["topic"]).first()
        if term is None:
            return {}
        topic = term.current
        return {
            "title": topic.public_name,
            "url": f"{reverse('localoffer:search')}?{urlencode({'topic': topic.code})}",
            "listings": [{"title": hit.title, "url": hit.url, "summary": hit.summary} for hit in listings_about(topic)],
        }

    class Meta:
        icon = "list-ul"
        template = "blocks/listings_by_topic.html"
        description = "Up to 5 open listings about a topic, with a link to the rest."
