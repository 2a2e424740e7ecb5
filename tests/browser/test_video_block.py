"""The video block contacts the video site only when it is pressed."""

from cms.models import HomePage, StandardPage

VIDEO = {"url": "https://youtu.be/abcdefghijk", "title": "Our clubs"}


def test_the_player_loads_only_when_pressed(live_demonstration, browser):
    film = StandardPage(title="Film", slug="film", body=[{"type": "video", "value": VIDEO}])
    HomePage.objects.get(alias_of=None).add_child(instance=film)
    requested = []

    def answer_for_the_video_site(route):
        requested.append(route.request.url)
        route.fulfill(content_type="text/html", body="<p>Player</p>")

    with browser.new_context() as context:
        context.route(lambda url: not url.startswith(live_demonstration), answer_for_the_video_site)
        page = context.new_page()
        page.goto(f"{live_demonstration}/film/")
        link = page.get_by_role("link", name="Play video: Our clubs")
        assert link.get_attribute("href") == VIDEO["url"]
        assert requested == []

        link.click()

        page.frame_locator("iframe[title='Our clubs']").get_by_text("Player").wait_for()
        assert requested == ["https://www.youtube-nocookie.com/embed/abcdefghijk?autoplay=1&rel=0"]
