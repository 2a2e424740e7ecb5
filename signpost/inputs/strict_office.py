"""Give Strict Open XML its usual namespaces, the only ones that the Word and Excel libraries know."""

import re

_STRICT_NAMESPACE = re.compile(rb"http://purl\.oclc\.org/ooxml/(\w+)/")


def convert_strict(xml: bytes) -> bytes:
    return _STRICT_NAMESPACE.sub(rb"http://schemas.openxmlformats.org/\1/2006/", xml)
