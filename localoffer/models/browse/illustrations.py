"""The illustrations that editors can choose. Each is an SVG file in static/localoffer/illustrations."""

from django.db import models


class Illustration(models.TextChoices):
    BACKPACK = "backpack"
    BOOK = "book"
    WORK = "work", "Briefcase"
    BLOCKS = "blocks", "Building blocks"
    BUS = "bus"
    PLAN = "plan", "Checklist"
    FAMILY = "family"
    FRIENDS = "friends"
    COLLEGE = "college", "Graduation cap"
    HEADPHONES = "headphones"
    HEALTH = "health", "Heart"
    HOME = "home", "House"
    INFINITY = "infinity", "Infinity symbol"
    KITE = "kite"
    MEGAPHONE = "megaphone"
    SLEEP = "sleep", "Moon"
    MONEY = "money", "Piggy bank"
    SCHOOL = "school"
    SIGNPOST = "signpost"
    TALKING = "talking", "Speech bubbles"
    FEELINGS = "feelings", "Sun and cloud"
    TENT = "tent"


# The default pictures, by the code of a topic or need.
TERM_ILLUSTRATIONS = {
    "alternative-provision": Illustration.BOOK,
    "autism": Illustration.INFINITY,
    "diagnosis-and-after": Illustration.PLAN,
    "early-years-and-childcare": Illustration.BLOCKS,
    "health-and-therapies": Illustration.HEALTH,
    "home-equipment-and-housing": Illustration.HOME,
    "mental-health-and-behaviour": Illustration.FEELINGS,
    "money-and-benefits": Illustration.MONEY,
    "parents-carers-and-siblings": Illustration.FAMILY,
    "preparing-for-adulthood-and-work": Illustration.WORK,
    "schools-and-colleges": Illustration.SCHOOL,
    "short-breaks-and-respite": Illustration.TENT,
    "social-care": Illustration.FRIENDS,
    "things-to-do": Illustration.KITE,
    "travel-and-transport": Illustration.BUS,
    "your-rights-and-disagreements": Illustration.MEGAPHONE,
}
