"""The layout of the site header on a phone."""

ADD_WIDE_LOGO = """mark => mark.outerHTML = '<canvas class="site-header__logo" width="400" height="40"></canvas>'"""


def test_a_wide_logo_does_not_squeeze_the_name(live_demonstration, phone):
    phone.goto(live_demonstration)
    name = phone.locator(".site-header__link > span")
    height = name.bounding_box()["height"]

    phone.locator(".site-header__mark").evaluate(ADD_WIDE_LOGO)

    assert name.bounding_box()["height"] == height
