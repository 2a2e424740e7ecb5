import pytest

from cms.operations.server.proxy import FROM_TRUSTED_PROXY, ProxyHeaders


def forward(peer, forwarded_for="81.2.3.4"):
    environ = {
        "REMOTE_ADDR": peer,
        "wsgi.url_scheme": "http",
        "HTTP_X_FORWARDED_FOR": forwarded_for,
        "HTTP_X_FORWARDED_PROTO": "https",
    }
    ProxyHeaders(lambda *_: [], ["127.0.0.1", "10.0.0.0/8"])(environ, None)
    return environ


@pytest.mark.parametrize(
    ("forwarded_for", "client"),
    [
        ("81.2.3.4", "81.2.3.4"),
        ("198.51.100.7, 81.2.3.4", "81.2.3.4"),
        ("198.51.100.7, 81.2.3.4, 10.1.2.3", "81.2.3.4"),
        ("81.2.3.4:50123", "81.2.3.4"),
        ("[2001:db8::1]:50123", "2001:db8::1"),
        ("::ffff:81.2.3.4", "81.2.3.4"),
        ("198.51.100.7, unknown", "127.0.0.1"),
        ("", "127.0.0.1"),
    ],
)
def test_a_trusted_proxy_gives_the_clients_address_and_scheme(forwarded_for, client):
    environ = forward("127.0.0.1", forwarded_for)

    assert environ["REMOTE_ADDR"] == client
    assert environ["wsgi.url_scheme"] == environ["HTTP_X_FORWARDED_PROTO"] == "https"
    assert environ[FROM_TRUSTED_PROXY]


def test_forwarding_headers_from_anyone_else_are_discarded():
    assert forward("198.51.100.7") == {"REMOTE_ADDR": "198.51.100.7", "wsgi.url_scheme": "http"}
