"""Each accessibility assertion detects the fault that it checks for."""

import pytest

from tests.browser.support import checks

VALID_PAGE = (
    "<html lang=en><title>Sound</title><main><h1>Sound</h1><a href='/'>Home</a><button>Go</button></main></html>"
)


def test_valid_page_passes(desktop):
    desktop.set_content(VALID_PAGE)

    checks.assert_usable(desktop)


def test_missing_label_is_detected(desktop):
    desktop.set_content(VALID_PAGE.replace("<button>", "<input type=text><button>"))

    with pytest.raises(AssertionError, match="label"):
        checks.assert_accessible(desktop)


def test_horizontal_overflow_is_detected(desktop):
    desktop.set_content(VALID_PAGE.replace("<button>", "<div style='width: 400px'>wide</div><button>"))

    with pytest.raises(AssertionError, match="wide"):
        checks.assert_no_horizontal_scroll(desktop)


def test_invisible_focus_is_detected(desktop):
    desktop.set_content(VALID_PAGE.replace("<main>", "<style>button:focus { outline: none }</style><main>"))

    with pytest.raises(AssertionError, match="button"):
        checks.assert_keyboard_accessible(desktop)


def test_keyboard_trap_is_detected(desktop):
    desktop.set_content(VALID_PAGE.replace("<button>", "<a href='/trap'>Trap</a><button>"))
    desktop.evaluate("""() => document.querySelector("[href='/trap']").addEventListener("keydown", (event) =>
        event.preventDefault())""")

    with pytest.raises(AssertionError):
        checks.assert_keyboard_accessible(desktop)
