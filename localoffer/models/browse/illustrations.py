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
