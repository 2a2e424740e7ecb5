# Subjects that a listing can be about. Each may imply a topic, a type and statutory requirements.
# Phrases under `text` count anywhere, those under `name` in a name or category, and those under `category` only in a
# category. Plurals match, and the longest phrase wins. If subjects imply different types, the earlier one wins.
helpline:
  kind: helpline
  name: text line, textline, webchat, nightline, careline, infoline, information line
  text: helpline, help line, advice line, adviceline, listening line, support line, crisis line, hotline, phone line,
    telephone advice, phone advice, telephone support, calls only
childcare:
  topic: early-years-and-childcare
  kind: childcare
  statutory: LO43
  category: childcare, child care
  name: nursery, nurseries, nursery school, pre school, preschool, montessori, kindergarten, creche, daycare, nanny,
    nannies, school breakfast club, after school club, after school and holiday club, out of school club
  text: childminder, childminding, child minder, day nursery, wraparound care, wrap around care, after school care
early years:
  topic: early-years-and-childcare
  category: under 5, under five, babies, toddler
  name: early years, playgroup, childrens centre
portage:
  topic: early-years-and-childcare
  statutory: LO01
  text: portage
support group:
  topic: parents-carers-and-siblings
  kind: support_group
  statutory: LO42
  text: parent support group, parents support group, carers support group, carer support group, parents group,
    parent group, carers group, carer group, parents get together, other parents, other carers
peer support:
  kind: support_group
  name: anonymous
  text: support group, peer support, self help group, bereavement group, widowed
parent carer forum:
  topic: parents-carers-and-siblings
  statutory: LO42
  text: parent carer forum, parent forum
families:
  topic: parents-carers-and-siblings
  category: family support, parent, caring
  name: carer, sibling, sibs, parenting
  text: young carer, parenting course, parenting programme, for brothers and sisters, for siblings, carers assessment
short breaks:
  topic: short-breaks-and-respite
  statutory: LO36
  text: respite, short break, overnight break, break from caring, rest from caring, overnight care, sitting service
therapies:
  topic: health-and-therapies
  kind: service
  statutory: LO33
  text: physio, physiotherapy, physiotherapist, occupational therapy, occupational therapist, speech therapy,
    speech therapist, language therapy, language therapist, continence, audiology, orthotic, dietitian, dietetic,
    paediatrician, palliative care, community nursing
health:
  topic: health-and-therapies
  kind: service
  category: health, healthcare, medical, nhs, therapy, therapies, doctor, hospital
  name: clinic, nurse, nursing, school nurse, school nursing, health visitor, health visiting, dentist, dental, optician,
    pharmacy, gp, hospice, paediatric, podiatry, medical centre, health centre, medical practice, health check
accessible health care:
  topic: health-and-therapies
  kind: service
  statutory: LO35
  name: special care dentist, special care dental, special care dentistry, learning disability nurse,
    learning disability liaison
camhs:
  topic: mental-health-and-behaviour
  kind: service
  statutory: LO33
  name: camhs, mental health service, mental health team
mental health:
  topic: mental-health-and-behaviour
  kind: service
  name: mental health, emotional health, emotional wellbeing, behaviour, bereavement, play therapy, art therapy
  text: counselling, counsellor, psychotherapy, talking therapy, talking therapies, eating disorder, self harm
diagnosis:
  topic: diagnosis-and-after
  kind: service
  name: diagnosis, diagnostic, neurodevelopmental
  text: autism assessment, adhd assessment, after diagnosis, after a diagnosis, newly diagnosed, post diagnosis
money:
  topic: money-and-benefits
  kind: service
  category: finance, financial, cost of living
  name: money, benefit, grants, allowance, direct payment, personal budget, credit union, welfare rights
  text: debt, dla, disability living allowance, universal credit, benefits advice, benefit claim, disability benefit,
    food bank, foodbank, food parcel
school travel:
  topic: travel-and-transport
  kind: service
  statutory: LO38
  text: school transport, school travel, college transport, travel training, travel assistance
travel:
  topic: travel-and-transport
  kind: service
  category: getting around, getting about
  name: transport, travel, taxi, blue badge, bus pass, motability, shopmobility
  text: dial a ride, community transport, volunteer driver, car scheme
supported living:
  topic: home-equipment-and-housing
  kind: service
  statutory: LO40
  text: supported living, supported housing, supported accommodation
home:
  topic: home-equipment-and-housing
  kind: service
  name: housing, tenancy, homeless, homelessness, accommodation, equipment, adaptation, assistive technology
  text: wheelchair service, wheelchair repair, disabled facilities grant, home adaptation, equipment loan
training:
  topic: preparing-for-adulthood-and-work
  kind: service
  statutory: LO31
  text: internship, apprenticeship, traineeship
employment:
  topic: preparing-for-adulthood-and-work
  kind: service
  statutory: LO39
  name: employment, employability, job, jobcentre, career, job club, work club
  text: supported employment, job coach, job coaches, job coaching, access to work, careers advice
adulthood:
  topic: preparing-for-adulthood-and-work
  name: adulthood, life skills, work experience, independent living
sendiass:
  topic: your-rights-and-disagreements
  kind: service
  statutory: LO42
  name: sendiass, sendias, information advice and support service
disagreements:
  topic: your-rights-and-disagreements
  kind: service
  statutory: LO46
  name: mediation, tribunal
  text: disagreement resolution
rights:
  topic: your-rights-and-disagreements
  kind: service
  name: advocacy, advocate, legal, law, complaint, rights, ehc, ehcp, health and care plan
  text: legal advice
social care:
  topic: social-care
  kind: service
  name: social care, social work, social worker, social services, early help, safeguarding, fostering, adoption, home care,
    disabled childrens team, children with disabilities team
  text: domiciliary care
alternative provision:
  topic: alternative-provision
  name: pru, hospital school, hospital education, alternative education
  text: alternative provision, pupil referral unit
school:
  topic: schools-and-colleges
  kind: setting
  name: primary school, junior school, infant school, secondary school, high school, grammar school, special school,
    middle school, first school, combined school, community school, primary academy, junior academy, infant academy,
    sixth form, resource base, resourced provision
education:
  topic: schools-and-colleges
  category: education, school, college, schooling
  name: school admission
specialist teaching:
  topic: schools-and-colleges
  statutory: LO12
  name: educational psychology, educational psychologist, specialist teaching, advisory teacher
office:
  kind: service
  category: venue, faith, religion
  name: office, advice, advisory, service, desk, helpdesk, bureau, agency, surgery, assessment, loan, hire, shop, pantry,
    information, enquiries, support team, outreach, network, parish council, town council
  text: by appointment, appointment only, office hours, for hire, worship, holy communion, confidential, eucharist, sunday service
leisure:
  topic: things-to-do
  kind: activity
  statutory: LO44
  category: active, activity, activities, social, cultural, culture, creative, leisure, recreation, hobby, hobbies,
    exercise, outdoor, days out, whats on, entertainment, uniformed, youth, play, museum
  name: club, cinema, film, game, walk, walking, walkers, stroll, cooking, cookery, gardening, camp, guides, rainbows,
    beavers, cubs, cadets, rhyme, social group, toddler group, lunch club, quiz
  text: youth club, youth group, social club, knitting, crochet, sewing, lego, chess, gaming, minecraft, board game, bingo,
    disco, bowling, scout, brownies, soft play, stay and play, messy play, playscheme, play scheme, forest school,
    storytime, story time, rhyme time
sport and arts:
  topic: things-to-do
  kind: activity
  statutory: LO30 LO44
  name: fc, rfc, sport, fitness, gym, art, music, band, theatre, running, runners, riding, climbing, bowls, surf, ski,
    stage school, acting
  text: swim, swimming, football, soccer, rugby, cricket, tennis, badminton, netball, basketball, hockey, golf, athletics,
    gymnastics, trampoline, trampolining, boccia, archery, judo, karate, taekwondo, martial arts, boxing, yoga, pilates,
    zumba, tai chi, dance, dancing, ballet, drama, performing arts, choir, singing, orchestra, drumming, craft, pottery,
    skating, sailing, canoe, canoeing, kayaking, rowing, cycling, horse riding, parkrun, multi sport, circus
# These stop a shorter phrase from matching.
nothing:
  text: sunday school, old school, driving school, school holiday, after school, out of school, school hall, school age,
    nursery rhyme, plant nursery, nursery road, nursery lane, walk in, walking aid, walking frame, nursing home, social media,
    adult education, health and safety, environmental health, our helpline, take a short break, with a short break,
    after a short break, taking a short break, on a short break, is a short break, respite from, anti social, youth offending,
    youth justice, social communication, social emotional, music therapy, drama therapy, time travel
