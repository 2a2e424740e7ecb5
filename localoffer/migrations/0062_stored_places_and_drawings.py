from datetime import time

from django.db import migrations, models
from django.db.models import Exists, F, OuterRef, Q

# SQLite and PostgreSQL both run these patterns, and they disagree about "\b".
_ATTRACTION = (
    "museum|art gallery|soft ?play|playground|play (area|barn|centre|park)|(country|farm|theme|trampoline) park"
    "|swimming pool|lido|(leisure|sports|science) centre|zoo|aquarium|cinema|bowling alley|nature reserve|sensory room"
)
# These count only at the end of a name: "Memorial Park", but not "Memorial Park Tennis".
_LAST_WORD = "park|gardens|woods|beach|farm|pool|baths|castle|gallery|library|bowl"
_NOT_A_DAY_OUT = (
    "club|group|class|classes|lesson|course|camp|scheme|playscheme|team|friends of|volunteer|volunteering|school|nursery"
    "|clinic|surgery|hospital|hospice|[a-z]*therapy|service|advice|support|respite|short break|pass|card"
    "|care farm|car park|(toy|equipment|mobile) library"
)
_OPEN_BY = time(11)
_OPEN_UNTIL = time(15)


def _whole_words(pattern):
    return rf"(^|\W)({pattern})s?(\W|$)"


def _match_open_all_day(apps, days):
    closes_late = Q(closes_at__gte=_OPEN_UNTIL) | Q(closes_at__lte=F("opens_at"))
    hours = apps.get_model("localoffer", "Schedule").objects.filter(
        closes_late, freq="WEEKLY", season="all_year", opens_at__lte=_OPEN_BY, byday__regex=days
    )
    own = hours.filter(service=OuterRef("pk"))
    at_venue = hours.filter(service_at_location__service=OuterRef("pk"))
    return Q(Exists(own) | Exists(at_venue))


def _match_likely_places(apps):
    """Return release 5's filter for a listing that no editor has answered for."""
    topics = apps.get_model("localoffer", "ServiceTerm").objects.filter(
        service=OuterRef("pk"), term__vocabulary__code="topic"
    )
    is_leisure_topic = Q(term__code="things-to-do") | Q(term__parent__code="things-to-do")
    is_leisure = Q(kind="activity") | Q(Exists(topics.filter(is_leisure_topic)))

    is_named = Q(name__iregex=_whole_words(_ATTRACTION)) | Q(name__iregex=rf" ({_LAST_WORD})( ?[,:(]| (and|&|-) |$)")
    is_held_there = Q(name__iregex=" (at|in the) ")
    is_described = Q(description__iregex=rf"^((?!(at|in|to|the|with|and|for) )[a-z,-]+ ){{0,3}}({_ATTRACTION}|park)\W")
    is_about_something_else = Q(Exists(topics)) & ~is_leisure
    is_attraction = (is_named | is_described) & ~is_held_there & ~is_about_something_else
    is_open_most_days = _match_open_all_day(apps, "SA|SU") & _match_open_all_day(apps, "MO|TU|WE|TH|FR")

    public_venues = apps.get_model("localoffer", "Location").objects.filter(
        location_type="physical", mask_exact_address=False, services__service=OuterRef("pk")
    )
    return (
        Q(kind__in=("activity", "service"))
        & ~Q(tier="specialist")
        & (is_attraction | (is_open_most_days & is_leisure))
        & ~Q(name__iregex=_whole_words(_NOT_A_DAY_OUT))
        & Q(Exists(public_venues))
    )


def store_places(apps, schema_editor):
    alias = schema_editor.connection.alias
    listings = apps.get_model("localoffer", "Service").objects.using(alias)
    history = apps.get_model("localoffer", "HistoricalService").objects.using(alias)
    guessed = listings.filter(_match_likely_places(apps), is_place_to_go=None)
    # Otherwise the next save would count as a person's edit, and restoring a version would remove the place.
    history.filter(id__in=guessed.values("pk"), is_place_to_go=None).update(is_place_to_go=True)
    guessed.update(is_place_to_go=True)


class Migration(migrations.Migration):

    dependencies = [
        ('localoffer', '0061_venue_access_read'),
    ]

    operations = [
        migrations.AddField(
            model_name='historicalservice',
            name='drawing',
            field=models.CharField(blank=True, choices=[('none', 'No drawing'), ('aquarium', 'Aquarium'), ('art', 'Art'), ('beach', 'Beach'), ('boating', 'Boating'), ('bowling', 'Bowling'), ('camping', 'Camping'), ('castle', 'Castle'), ('cinema', 'Cinema'), ('climbing', 'Climbing'), ('cooking', 'Cooking'), ('cycling', 'Cycling'), ('dance', 'Dance'), ('fair', 'Fair or festival'), ('farm', 'Farm'), ('football', 'Football'), ('gaming', 'Gaming'), ('garden', 'Garden'), ('library', 'Library'), ('martial-arts', 'Martial arts'), ('museum', 'Museum'), ('music', 'Music'), ('parents-group', 'Parents’ group'), ('park', 'Park'), ('play', 'Play and building blocks'), ('playground', 'Playground'), ('pool', 'Swimming pool'), ('riding', 'Horse riding'), ('sensory-room', 'Sensory room'), ('soft-play', 'Soft play'), ('sport', 'Sport'), ('theatre', 'Theatre'), ('trampolining', 'Trampolining'), ('woods', 'Woods'), ('youth-club', 'Youth club'), ('zoo', 'Zoo')], db_default='', default='', help_text='Shown if there is no photo. Leave blank for one that suits the name, description or topic.', max_length=20),
        ),
        migrations.AddField(
            model_name='service',
            name='drawing',
            field=models.CharField(blank=True, choices=[('none', 'No drawing'), ('aquarium', 'Aquarium'), ('art', 'Art'), ('beach', 'Beach'), ('boating', 'Boating'), ('bowling', 'Bowling'), ('camping', 'Camping'), ('castle', 'Castle'), ('cinema', 'Cinema'), ('climbing', 'Climbing'), ('cooking', 'Cooking'), ('cycling', 'Cycling'), ('dance', 'Dance'), ('fair', 'Fair or festival'), ('farm', 'Farm'), ('football', 'Football'), ('gaming', 'Gaming'), ('garden', 'Garden'), ('library', 'Library'), ('martial-arts', 'Martial arts'), ('museum', 'Museum'), ('music', 'Music'), ('parents-group', 'Parents’ group'), ('park', 'Park'), ('play', 'Play and building blocks'), ('playground', 'Playground'), ('pool', 'Swimming pool'), ('riding', 'Horse riding'), ('sensory-room', 'Sensory room'), ('soft-play', 'Soft play'), ('sport', 'Sport'), ('theatre', 'Theatre'), ('trampolining', 'Trampolining'), ('woods', 'Woods'), ('youth-club', 'Youth club'), ('zoo', 'Zoo')], db_default='', default='', help_text='Shown if there is no photo. Leave blank for one that suits the name, description or topic.', max_length=20),
        ),
        migrations.AlterField(
            model_name='historicalservice',
            name='is_place_to_go',
            field=models.BooleanField(blank=True, default=None, help_text='For somewhere that a family can visit, such as a park, soft play, pool or museum. Families see it labelled “Place to go”. Imports never change your answer.', null=True, verbose_name='show in Places to go'),
        ),
        migrations.AlterField(
            model_name='service',
            name='is_place_to_go',
            field=models.BooleanField(blank=True, default=None, help_text='For somewhere that a family can visit, such as a park, soft play, pool or museum. Families see it labelled “Place to go”. Imports never change your answer.', null=True, verbose_name='show in Places to go'),
        ),
        migrations.RunPython(store_places, migrations.RunPython.noop),
    ]
