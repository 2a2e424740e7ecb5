"""An easy read version of the draft strategy, and a page with machine-written Polish and Urdu translations."""

from typing import Any

from wagtail.models import Locale

from cms.demo.images import easy_read_picture
from cms.models import FooterSettings, HomePage, StandardPage
from governance.models import Document
from signpost.blocks.media import EASY_READ_RENDITION

STRATEGY_SLUG = "strategy"
EASY_READ = {
    "What this is about": [
        ("plan", "We are writing a plan for children and young people who need extra help. We call it a strategy."),
        ("family-talking", "Families told us what to put in it. It is not agreed yet."),
    ],
    "What we want to change": [
        ("early-help", "You get help early, before you start school."),
        ("training", "The people who work with you learn how to help."),
        ("school-ramp", "Your school makes changes so that you feel you belong."),
        ("school-places", "There are enough special school places in the city."),
        ("joining-in", "You can join in at clubs, pools and parks."),
        ("future", "We help you plan for a job, friends and a home."),
    ],
}

# The title, introduction, heading and steps in each language.
ADVICE = {
    "en": (
        "Help in your language",
        "You can get free advice if your child needs extra support.",
        "What you can do",
        (
            "Talk to your child’s nursery or school. You do not need a diagnosis.",
            "Ask for an interpreter before any meeting.",
            "For free, independent advice, call SENDIASS on 01632 960474.",
        ),
    ),
    "pl": (
        "Pomoc w Twoim języku",
        "Jeśli Twoje dziecko potrzebuje dodatkowego wsparcia, możesz otrzymać bezpłatną poradę.",
        "Co możesz zrobić",
        (
            "Porozmawiaj z przedszkolem lub szkołą dziecka. Diagnoza nie jest potrzebna.",
            "Przed każdym spotkaniem poproś o tłumacza.",
            "Aby uzyskać bezpłatną, niezależną poradę, zadzwoń do SENDIASS pod numer 01632 960474.",
        ),
    ),
    "ur": (
        "آپ کی زبان میں مدد",
        "اگر آپ کے بچے کو اضافی مدد کی ضرورت ہے تو آپ مفت مشورہ لے سکتے ہیں۔",
        "آپ کیا کر سکتے ہیں",
        (
            "اپنے بچے کی نرسری یا اسکول سے بات کریں۔ تشخیص کی ضرورت نہیں ہے۔",
            "کسی بھی میٹنگ سے پہلے ترجمان کی درخواست کریں۔",
            "مفت اور غیر جانبدار مشورے کے لیے SENDIASS کو اس نمبر پر فون کریں: 01632 960474",
        ),
    ),
}
MACHINE_WRITTEN = {
    "pl": "To tłumaczenie zostało wykonane maszynowo. Nie sprawdził go człowiek.",
    "ur": "یہ ترجمہ مشین نے کیا ہے۔ کسی انسان نے اس کی جانچ نہیں کی۔",
}
MACHINE_WRITTEN_IN_ENGLISH = "This translation is machine-written. A person has not checked it."


def load() -> None:
    """Load last: each language adds an alias of the home page."""
    home = HomePage.objects.get()
    easy_read = StandardPage(
        title="Our draft SEND strategy: easy read",
        slug="easy-read-strategy",
        version_of=Document.objects.get(slug=STRATEGY_SLUG),
        is_easy_read=True,
        body=[block for heading, rows in EASY_READ.items() for block in _easy_read_section(heading, rows)],
    )
    advice = StandardPage(slug="help-in-your-language", **_advice_fields("en"))
    for page in (easy_read, advice):
        home.add_child(instance=page)
        page.save_revision().publish()

    for code in MACHINE_WRITTEN:
        translation = advice.copy_for_translation(Locale.objects.create(language_code=code), copy_parents=True)
        for name, value in _advice_fields(code).items():
            setattr(translation, name, value)
        translation.save_revision().publish()

    footer = FooterSettings.load()
    footer.links.append(("page", {"page": advice, "text": ""}))
    footer.save()


def _easy_read_section(heading: str, rows: list[tuple[str, str]]) -> list[dict[str, Any]]:
    sentences = []
    for name, text in rows:
        image = easy_read_picture(name, text)
        image.get_rendition(EASY_READ_RENDITION)  # so that the first visitor does not wait for it
        sentences.append({"image": image.pk, "text": text})
    return [{"type": "heading", "value": heading}, {"type": "easy_read", "value": sentences}]


def _advice_fields(code: str) -> dict[str, Any]:
    title, introduction, heading, steps = ADVICE[code]
    body: list[dict[str, Any]] = [
        {"type": "heading", "value": heading},
        {"type": "paragraph", "value": f"<ol>{''.join(f'<li>{step}</li>' for step in steps)}</ol>"},
    ]
    if notice := MACHINE_WRITTEN.get(code):
        text = f'<p>{notice}</p><p lang="en" dir="ltr">{MACHINE_WRITTEN_IN_ENGLISH}</p>'
        body.insert(0, {"type": "callout", "value": {"style": "information", "text": text}})
    return {"title": title, "introduction": introduction, "body": body}
