"""The school finder's URLs."""

FINDER_URL, JSON_URL, MAP_URL = "/local-offer/schools/", "/local-offer/schools.json", "/local-offer/schools/map.json"
