# The sorts of place and activity, by the name of their drawing. Plurals in -s match, and the longest phrase wins.
# `place` is somewhere to visit. `ending` is one only at the end of a phrase: "Memorial Park", not "Park Road".
# `activity` is something to do. `not_a_place` and `session` have no drawing.
# `indoors` repeats the places that Check access suggests are indoors.
park:
  place: country park, public park, water park, recreation ground, open space, green space, parkland, picnic area
  ending: park, common, meadow, heath, reservoir, lake
playground:
  place: playground, play area, play park, playpark, play space, skate park, skatepark, splash pad, splash park
  activity: swing, roundabout
woods:
  place: nature reserve, wildlife reserve, arboretum, forest park, wetland, visitor centre, nature centre, nature trail
  ending: wood, woodland, forest, trail, reserve
  activity: forest school, bushcraft, walk, walking, walker, rambler, nature, wildlife, conservation
garden:
  place: botanic garden, botanical garden, sensory garden, walled garden, maze
  ending: garden
  activity: gardening, allotment, horticulture
beach:
  ending: beach, pier, seafront, sands
  activity: surf, surfing, seaside
farm:
  place: farm park, city farm, community farm, childrens farm, open farm, adventure farm, petting zoo, animal sanctuary,
    donkey sanctuary
  ending: farm
  activity: animal, alpaca
zoo:
  place: zoo, safari park, wildlife park, wildlife centre, animal park, bird park, falconry centre, butterfly house
aquarium:
  place: aquarium, sea life, sealife
  indoors: aquarium
pool:
  place: swimming pool, hydrotherapy pool, hydro pool, leisure pool, paddling pool, lido, aquatic centre, aquatics centre,
    swimming centre, waterpark
  ending: pool, baths
  indoors: swimming pool, hydrotherapy pool, hydro pool, leisure pool, aquatic centre, aquatics centre, swimming centre,
    pool, baths
  activity: swim, swimming, swimmer, hydrotherapy, aqua
soft-play:
  place: soft play, softplay, play barn, playbarn, play centre, play cafe, indoor play, play zone, play village,
    inflatable park
  indoors: soft play, softplay, play barn, playbarn, play cafe, indoor play
  activity: ball pit
sensory-room:
  place: sensory room, sensory centre, sensory space, sensory suite, sensory studio, snoezelen
  indoors: sensory room
  activity: sensory play, sensory story, sensory stories
museum:
  place: museum, art gallery, science centre, discovery centre, heritage centre, planetarium, observatory
  ending: gallery, galleries
  indoors: museum, art gallery, science centre, discovery centre, planetarium, gallery, galleries
  activity: science, history, exhibit, exhibition
castle:
  place: stately home, historic house, country house, manor house, ruin
  ending: castle, palace, fort, cathedral
library:
  place: public library, central library
  ending: library, libraries
  indoors: public library, central library, library, libraries
  activity: book club, book group, reading, storytime, story time, storytelling, rhyme time, rhymetime
cinema:
  place: cinema, picturehouse, picture house, multiplex
  indoors: cinema, picturehouse, picture house, multiplex
  activity: film, movie, screening
theatre:
  place: arts centre, concert hall
  ending: theatre, playhouse
  activity: drama, acting, performing arts, pantomime, panto, relaxed performance, relaxed show, circus
bowling:
  place: bowling alley, bowling centre, bowling lane
  ending: bowl
  indoors: bowling alley, bowling centre
  activity: bowling, tenpin, ten pin, skittles
trampolining:
  place: trampoline park, trampoline centre, trampoline arena
  indoors: trampoline park, trampoline centre, trampoline arena
  activity: trampoline, trampolining, rebound, gymnastics, bounce
football:
  activity: football, soccer, fc, futsal, rugby
sport:
  place: leisure centre, sports centre, ice rink, skating rink, roller rink, ice arena, crazy golf, mini golf,
    adventure golf, ski slope
  activity: sport, multisport, basketball, netball, tennis, badminton, cricket, hockey, golf, athletics, boccia, archery,
    fitness, gym, skating, running, parkrun, goalball
martial-arts:
  activity: martial art, judo, karate, taekwondo, boxing, kickboxing, jiu jitsu, self defence
climbing:
  place: climbing centre, climbing wall, high ropes, adventure park
  activity: climbing, bouldering, abseiling
cycling:
  place: velodrome, cycle track
  activity: cycling, cycle, bike, biking, bike riding, trike, tricycle, bmx
riding:
  activity: riding, horse, pony, ponies, rda, equine, stables, equestrian
boating:
  place: boating lake
  activity: sailing, sailability, canoe, canoeing, kayak, kayaking, rowing, boat, paddleboarding, water sport, watersport
art:
  activity: art, artist, craft, painting, drawing, pottery, clay, sewing, knitting, photography
music:
  activity: music, musical, choir, singing, sing, song, band, orchestra, drum, drumming, dj, karaoke
dance:
  activity: dance, dancing, dancer, ballet, disco, zumba, club night, nightclub, cheerleading
cooking:
  activity: cooking, cookery, cook, baking, bake, chef
gaming:
  activity: gaming, gamer, video game, computer game, minecraft, coding, esports, console
play:
  activity: lego, brick, stay and play, messy play, playgroup, toddler, playscheme, play scheme, play day, toy
youth-club:
  activity: youth club, youth group, social club, social group, table tennis, board game, chess
parents-group:
  activity: coffee morning, parent carer forum, parent group, parents group, carers group, support group
fair:
  place: theme park, amusement park, funfair, attraction, model village, steam railway, miniature railway,
    heritage railway
  activity: festival, fun day, fete, carnival, party
camping:
  activity: camping, campfire, scout, cubs, beavers, brownies
other:
  not_a_place: service, team, clinic, surgery, practice, hospital, hospice, pharmacy, dentist, health centre,
    medical centre, therapy, physiotherapy, counselling, assessment, advice, support, helpline, charity,
    office, forum, association, society, friends, volunteer, volunteering, respite, short break, care home,
    childrens home, residential home, nursing home, supported living, accommodation, housing, day centre, care farm,
    childrens centre, family centre, family hub, community centre, village hall, church hall, school, academy, college,
    provision, unit, nursery, preschool, childcare, childminder, toy library, sensory library, equipment library,
    mobile library, loan, hire, grant, fund, pass, card, scheme, transport, taxi, car park, parking, park and ride, retail park, business park,
    industrial park, science park, industrial estate, caravan park, holiday park, hotel, shop, shopping centre,
    supermarket, superstore, store, garden centre, hairdresser, barber, salon, station, youth theatre, company
  session: club, group, class, classes, lesson, course, session, workshop, camp, programme, project, training, coaching,
    squad, league, meetup, meet up, drop in, trip, outing, event, hour, morning, afternoon, evening, night
