import pytest
from wagtail import blocks
from wagtail.models import Page

from signpost.internals.streams import LazyStreamBlock, convert_stream


class Body(LazyStreamBlock):
    heading = blocks.CharBlock()
    has_loaded = False

    def get_lazy_blocks(self):
        self.has_loaded = True
        return {"link": blocks.PageChooserBlock()}


class OtherValue(blocks.StreamValue):
    pass


@pytest.mark.everyday
def test_lazy_blocks_are_added_on_first_use():
    body = Body()
    assert not body.has_loaded

    assert [block.name for block in body.ordered_child_blocks()] == ["heading", "link"]


def test_a_stream_is_converted_without_loading_its_blocks(home, django_assert_num_queries):
    stream = Body().to_python([{"type": "link", "value": home.pk, "id": "first"}])

    with django_assert_num_queries(0):
        converted = convert_stream(stream, OtherValue)

    assert type(converted) is OtherValue
    assert [(child.id, child.value) for child in converted] == [("first", Page.objects.get(pk=home.pk))]
