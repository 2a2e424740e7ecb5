"""The wording of each accessibility feature, as patterns for lower-case text with spaces in place of hyphens."""

import re
from dataclasses import dataclass

from localoffer.models import Answer
from localoffer.models.locations import INDOORS

MOST_CAUTIOUS_FIRST = (Answer.NO, Answer.PARTLY, Answer.YES)


@dataclass(frozen=True, slots=True)
class Feature:
    """An import publishes a `label` that fills a whole item of an access column. The rest only ever make suggestions.

    Where two wordings overlap in a sentence, the longer one is read.
    """

    # Every wording contains one of these. Looking for them first is much faster than running the patterns.
    cues: tuple[str, ...]
    label: str = ""
    yes: str = ""
    partly: str = ""
    no: str = ""
    # Casts doubt on a Yes.
    warning: str = ""
    # Worth asking about, but says nothing against a Yes.
    hint: str = ""
    # The same words with another meaning.
    unrelated: str = ""
    # True of a building, whoever uses it.
    is_of_building: bool = False
    # Can be true of only part of a site.
    has_extent: bool = False


_WHEELCHAIR = r"wheel ?chairs?"
_TOILET = r"(?:toilet|wc|loo)s?"
_FULLY = r"(?:fully|completely|entirely|totally|securely|all)"
_SITE = r"(?:site|grounds|park|playground|building|venue)"
_AREA = r"(?:area|section|garden|zone|space|field)s?"
_SESSION = r"(?:hour|session|time|morning|afternoon|evening|opening|screening|performance|showing|swim|day)s?"
_STAFF = r"(?:staff|team|leaders?|volunteers?|coaches|instructors?|workers?)"
_SIGN = r"(?:bsl|british sign language|sign language)"
_MEDICINE = r"(?:medication|medicine|meds)s?"
_ONE_TO_ONE = r"(?:one to one|one on one|1 1|1 to 1|1 2 1)"
_DOGS = r"(?:assistance|guide|service|support|hearing) dogs?"

# By access term code.
FEATURES = {
    "step_free": Feature(
        cues=("wheel", "step", "stair", "ramp", "level", "floor", "access", "flat", "path"),
        label=rf"(?:{_WHEELCHAIR} (?:access|accessible|friendly|ramp)|step free(?: access)?"
        r"|(?:level|ramp|ramped) (?:access|entrance)"
        rf"|ramps?|(?:access|accessible|suitable) (?:for|to|by) {_WHEELCHAIR}(?: users)?)"
        r"(?: (?:to )?(?:the )?(?:building|entrance|venue|premises)| throughout)?",
        yes=r"(?:no|without(?: any)?) (?:steps|stairs)(?: or (?:steps|stairs))?|(?:all )?on (?:one|a single) (?:level|floor)"
        r"|(?:flat|level|ramped) (?:access|entry)|(?:entrance|access) is (?:level|flat|ramped)|level throughout"
        r"|ramps? (?:at|to) (?:the )?(?:\w+ )?(?:entrance|door)"
        rf"|(?:accessible|suitable) (?:for|to) \w+ and {_WHEELCHAIR}|{_WHEELCHAIR} and \w+ (?:access|accessible|friendly)",
        no=r"(?:stairs|steps) only|only (?:be )?(?:\w+ )?(?:by|via|up) (?:\w+ ){0,3}(?:stairs|steps)"
        rf"|(?:unsuitable|inaccessible) (?:for|to|by) {_WHEELCHAIR}"
        rf"|(?:cannot|can't|unable to) accommodate {_WHEELCHAIR}",
        warning=r"(?:portable|temporary) ramps?|stairs|staircase|(?:\d+|two|three|four|several|some|steep|few|of|are) steps"
        r"|not accessible|inaccessible",
        hint=r"ramps?|fully accessible|disabled access|(?:flat|level|tarmac|surfaced) paths"
        rf"|{_WHEELCHAIR} (?:accessible|friendly) (?:\w+ )?(?:path|trail|route|walk)s?",
        unrelated=rf"{_WHEELCHAIR} (?:accessible|friendly) (?:\w+ )?"
        r"(?:swing|roundabout|(?:mini)?bus|vehicle|transport|taxi|boat|bike|table|bench|trampoline|equipment)e?s?"
        r"|(?:skate|skateboard|bmx|scooter|bowling|boccia) ramps?",
        is_of_building=True,
        has_extent=True,
    ),
    "accessible_toilet": Feature(
        cues=("toilet", "wc", "loo"),
        label=rf"(?:{_WHEELCHAIR} access(?:ible| to)?|accessible|disabled) {_TOILET}",
        yes=rf"(?:{_WHEELCHAIR} friendly|adapted|disabled access|radar(?: key)?|fully accessible) {_TOILET}"
        rf"|(?:accessible|disabled) (?:\w+ (?:\w+ )?and|unisex|public) {_TOILET}"
        rf"|{_TOILET} (?:is|are) (?:fully |{_WHEELCHAIR} )?accessible|{_TOILET} for (?:disabled|{_WHEELCHAIR}) \w+"
        rf"|{_TOILET},? \(?including (?:an? )?(?:accessible|disabled)(?: {_TOILET}| ones?)?",
        no=rf"no (?:public )?{_TOILET}|{_TOILET}: no(?:ne)?|{_TOILET} (?:is|are)(?: not|n't) (?:{_WHEELCHAIR} )?accessible",
        is_of_building=True,
    ),
    "changing_places": Feature(
        cues=("chang",),
        label=r"changing places?(?: toilets?)?",
        hint=r"(?:adult|adult sized?|height adjustable) changing(?: bench| bed| table)?"
        r"|changing (?:bench|bed)|space to change|changing place",
        is_of_building=True,
    ),
    "hoist": Feature(
        cues=("hoist", "lift", "pod"),
        label=r"(?:(?:pool|ceiling|mobile|tracking) )?hoists?",
        yes=r"(?:poolside|overhead|(?:ceiling )?track) hoists?",
        hint=r"pool (?:lift|pod)s?|hoist(?:ing|ed)",
        unrelated=r"hoist (?:the|a)",
        is_of_building=True,
    ),
    "lift": Feature(
        cues=("lift", "elevator"),
        label=r"(?:passenger )?lift(?: access)?|lifts? to all floors",
        yes=r"lifts|elevators?",
        hint=r"(?:stair|chair) ?lifts?",
        unrelated=r"(?:tail|ski|face|to|can|cannot|not|will|and|or) lift (?:the|a|your|their|them|children|anyone|people)"
        r"|(?:tail|ski|face|can|cannot|to) lift|(?:give|gives|offers?|get|arrange|share) (?:\w+ )?(?:a lift|lifts)"
        r"|lifts? (?:home|shar\w+|to and from|from|your|their|the|weights|off|spirits|can be)",
        is_of_building=True,
    ),
    "parking_blue_badge": Feature(
        cues=("park", "badge", "bay", "disabled"),
        label=r"(?:blue badge|disabled|accessible) (?:(?:car )?parking(?: (?:bay|space)s?)?|bays?)",
        yes=r"blue badge (?:holders? )?(?:parking|spaces?)|disabled (?:car park )?spaces"
        r"|(?:parking|bays?|spaces?) (?:\w+ ){0,2}for (?:blue badges?(?: holders)?|disabled (?:visitors|drivers))",
        no=r"no (?:car )?(?:parking|car park)(?! (?:charge|fee))",
        hint=r"blue badge holders",
        is_of_building=True,
    ),
    "hearing_loop": Feature(
        cues=("loop",),
        label=r"(?:hearing|induction|hearing induction) loops?(?: system)?|loop system",
        yes=r"(?:audio|hearing aid|t) loops?",
        is_of_building=True,
    ),
    "quiet_space": Feature(
        cues=("quiet", "calm", "chill", "break", "sensory"),
        label=r"(?:quiet|calm) (?:room|space|area)s?",
        yes=r"(?:quiet|calm|calming|calm down|chill ?out|break ?out|low sensory) (?:room|space|area|zone|corner|den|tent)s?"
        r"|somewhere (?:quiet|calm)",
        hint=r"sensory rooms?|quiet (?:area|corner) of",
        is_of_building=True,
    ),
    "bus_near": Feature(
        cues=("bus", "transport"),
        label=r"bus stop near ?by|near a bus stop",
        yes=r"bus(?:es)? (?:\d+\w? )?stops? (?:is |are )?(?:right |just |directly )?"
        r"(?:outside|near ?by|close by|opposite|next to|across the road|(?:at|by) the (?:\w+ )?(?:gate|door|entrance)s?"
        r"|(?:a )?(?:[1-5]|one|two|three|five) minutes?'?(?: walk)?(?: away)?)"
        r"|(?:close to|next to|near|opposite) (?:a |the )?bus (?:stop|station)s?|near ?by bus stops?",
        no=r"no (?:bus service|buses|public transport)",
        hint=r"bus (?:stop|route)s?",
        is_of_building=True,
    ),
    "bsl": Feature(
        cues=("bsl", "sign"),
        label=r"(?:bsl|british sign language(?: bsl)?)(?: interpreters?)?",
        yes=rf"{_SIGN}(?: interpret\w+| trained)?|trained in {_SIGN}",
        hint=r"signed (?:performance|tour|session)s?",
    ),
    "makaton": Feature(
        cues=("makaton",),
        label=r"makaton(?: signing)?",
        yes=r"makaton trained|trained in makaton",
    ),
    "assistance_dogs": Feature(
        cues=("dog",),
        label=r"(?:assistance|guide) dogs?",
        yes=rf"(?:no dogs|dogs are not)(?: \w+){{0,3}},? \(?(?:except|apart from|other than)(?: for)? (?:\w+ )?{_DOGS}"
        rf"|only {_DOGS}|{_DOGS}(?: only)?",
    ),
    "one_to_one": Feature(
        cues=("one to one", "one on one", "1 1", "1 to 1", "1 2 1"),
        label=r"(?:one to one|1 1|1 to 1) support",
        yes=rf"{_ONE_TO_ONE} (?:support|care|help|helpers?|staffing|{_STAFF})|support(?:ed)? (?:is )?{_ONE_TO_ONE}",
    ),
    "medication_trained": Feature(
        cues=("medic", "meds"),
        label=r"medication trained(?: staff)?",
        yes=rf"(?:trained|qualified|able) (?:to|in) (?:give|giving|administer\w*) (?:\w+ )?{_MEDICINE}"
        rf"|(?:{_STAFF}|we|nurses?) (?:can )?(?:gives?|administers?) (?:\w+ )?{_MEDICINE}|{_MEDICINE} trained"
        rf"|trained in {_MEDICINE}|can (?:give|administer) {_MEDICINE}",
        no=rf"(?:cannot|can't|not|don't|unable to|not (?:able|trained) to) (?:give|administer) (?:any )?{_MEDICINE}",
        hint=rf"(?:give|giving|administer\w*) {_MEDICINE}|{_MEDICINE} (?:can be|is) (?:given|administered)",
    ),
    "low_sensory_times": Feature(
        cues=("quiet", "relaxed", "calm", "sensory", "stimulation", "friendly", "sen ", "send "),
        label=r"(?:quiet|relaxed|low sensory) (?:hour|session)s?|(?:quiet|low sensory) times",
        yes=r"(?:quiet|quieter|relaxed|calm|low sensory|low stimulation|(?:autism|sensory|asd) friendly)"
        rf" (?:(?:play|swim|swimming|opening|film|cinema|jump|bowling|early|family) )?{_SESSION}",
        hint=rf"(?:autism|sensory) friendly|low sensory|(?:sen|send) {_SESSION}|quiet(?:er|est) (?:times?|on|in|at)"
        r"|(?:relaxed|calm|quiet) (?:day|time|afternoon|morning|evening)",
    ),
    "secure_site": Feature(
        cues=("fenc", "enclosed", "gate", "secure", "walled", "door", "open to", "open onto"),
        label=r"secure and enclosed",
        yes=rf"{_FULLY} (?:fenced|enclosed|gated|secure)(?: in)?|(?:secure|enclosed|gated|walled),? (?:and \w+ )?{_SITE}"
        rf"|{_SITE} is (?:enclosed|secure|gated)|fenced(?: in)?|(?:safe|secure) and enclosed|enclosed by"
        r"|(?:perimeter|secure) fenc(?:e|ing)|fenc(?:e|ing) all (?:the way )?a?round",
        partly=rf"(?:fenced|enclosed|gated|secure)(?: in| off)?,? (?:[\w']+ ){{0,2}}{_AREA}"
        rf"|{_AREA} is (?:fenced|enclosed|gated)|fenced (?:on|along) (?:one|two|three|the)",
        no=r"unfenced|no (?:fence|fences|fencing)|not (?:enclosed|secure)",
        warning=r"open (?:on)?to (?:a|the) (?:\w+ )?(?:road|river|car park)",
        hint=r"fenced off|(?:pond|lake|river|water|road) is (?:\w+ )?fenced|fenced (?:pond|lake)|secure (?:entry|doors?)"
        r"|(?:locked|lockable|self closing) (?:gate|door)s?",
        has_extent=True,
    ),
    INDOORS: Feature(
        cues=("indoor", "outdoor", "outside", "inside", "open air", "cover"),
        yes=r"indoors?",
        partly=r"indoors?,? ?(?:and|&|or|/) ?out(?:doors?|side)?|outdoors? ?(?:and|&|or|/) ?indoors?|inside and out(?:side)?",
        no=rf"{_FULLY} (?:outdoors?|outside|open air)|outdoors? only|^(?:an? )?open air",
        warning=r"^(?:an )?outdoors?",
        hint=r"indoor (?:caf[eé]|toilet|seating|picnic|area|space|room|shelter)s?|under ?cover",
        unrelated=r"indoor (?:shoes|trainers|footwear|voices?)",
        has_extent=True,
    ),
}
BUILDING_FEATURES = frozenset(code for code, feature in FEATURES.items() if feature.is_of_building)


def tidy_question(heading: str) -> str:
    return re.sub(r"\(?\by(?:es)? ?/ ?no?\)?", "", heading.replace("_", " "), flags=re.IGNORECASE).strip(" ?:")
