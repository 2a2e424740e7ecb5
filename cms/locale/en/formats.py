"""Make Django and Wagtail show "2:30pm". The catalogue in LC_MESSAGES removes the full stops from "p.m."."""

TIME_FORMAT = "fa"
DATETIME_FORMAT = "j M Y, fa"
