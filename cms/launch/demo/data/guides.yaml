# The invented local details of each starter guide.
accessibility-strategy:
  services: []
  reviewed_on: '@today-20'
  owner: SEND team
adopted-and-fostered-children:
  services: [straight-answers-free-independent-advice-about-send, early-help-at-family-hubs]
  reviewed_on: '@today-25'
  owner: Children's disability team
adult-social-care-and-moving-out:
  services: [moving-to-adult-social-care-the-transitions-team, ribbonhouse-your-own-flat-with-support, wrenvoice-someone-to-speak-up-with-you]
  reviewed_on: '@today-62'
  owner: Adult social care team
alternative-provision:
  services: [saltmeadow-extended-learning-centre, foxglove-hospital-and-home-teaching, education-otherwise-team-eotas, straight-answers-free-independent-advice-about-send]
  reviewed_on: '@today-35'
  owner: Inclusion team
anxiety-low-mood-and-camhs:
  services: [kitelark-mental-health-help-for-under-18s, kitelark-evening-phone-line, mental-health-support-team-in-schools, pocketboat-online-counselling]
  reviewed_on: '@today-12'
  owner: Health partnership team
ask-for-an-ehc-needs-assessment:
  services: [straight-answers-free-independent-advice-about-send, educational-psychology-service, six-bridges-parent-carer-forum]
  reviewed_on: '@today-40'
  owner: SEND team
attendance-fines:
  services: [back-through-the-gate-help-when-school-feels-impossible, mental-health-support-team-in-schools, straight-answers-free-independent-advice-about-send, foxglove-hospital-and-home-teaching]
  reviewed_on: '@today-20'
  owner: SEND team
autism-or-adhd-assessment:
  services: [autism-assessment-for-children-and-young-people, adhd-assessment-and-medicine-clinic, autism-and-adhd-assessment-for-young-adults, waiting-well-help-while-you-wait-for-an-assessment]
  reviewed_on: '@today-18'
  owner: Health partnership team
baby-and-toddler-development:
  services: [first-steps-portage-play-visits-at-home, community-paediatricians, sensory-support-team-hearing-and-vision]
  reviewed_on: '@today-25'
  owner: Health partnership team
behaviour-and-sensory-needs:
  services: [positive-behaviour-support-at-home, childrens-occupational-therapy, early-help-at-family-hubs, the-evening-ear-a-listening-line-for-parents]
  reviewed_on: '@today-58'
  owner: Children's disability team
bereavement:
  services: [pocketboat-online-counselling, the-evening-ear-a-listening-line-for-parents]
  reviewed_on: '@today-25'
  owner: Health partnership team
blood-tests-injections-and-hospital-visits:
  services: [school-nurses, community-paediatricians]
  reviewed_on: '@today-25'
  owner: Health partnership team
blue-badge:
  services: [blue-badge-and-disabled-bus-pass-desk, ring-and-ramp-minibus]
  reviewed_on: '@today-80'
  owner: Travel team
bullying:
  services: [straight-answers-free-independent-advice-about-send, mental-health-support-team-in-schools, pocketboat-online-counselling]
  reviewed_on: '@today-20'
  owner: Inclusion team
carers-allowance-and-grants:
  services: [help-filling-in-dla-and-pip-forms, penny-lantern-grants, ask-for-a-social-care-assessment-for-your-child-or-for-you-as-a-carer]
  reviewed_on: '@today-65'
  owner: Benefits advice team
checking-a-draft-ehc-plan:
  services: [straight-answers-free-independent-advice-about-send]
  reviewed_on: '@today-25'
  owner: SEND team
choosing-a-school:
  services: [straight-answers-free-independent-advice-about-send, six-bridges-parent-carer-forum, help-with-travel-to-school]
  reviewed_on: '@today-60'
  owner: SEND team
complex-health-needs:
  services: [spoke-wheelchair-service, childrens-occupational-therapy, home-adaptations-and-the-disabled-facilities-grant, the-borrow-barn-try-it-before-you-buy-it]
  reviewed_on: '@today-20'
  owner: SEND team
days-out-and-family-holidays:
  services: [penny-lantern-grants, relaxed-film-mornings]
  reviewed_on: '@today-485'
  review_by: '@today-120'
  owner: Children's disability team
disability-discrimination-and-reasonable-adjustments:
  services: [straight-answers-free-independent-advice-about-send, wrenvoice-someone-to-speak-up-with-you]
  reviewed_on: '@today-20'
  owner: SEND team
dla-form-under-16:
  services: [help-filling-in-dla-and-pip-forms, penny-lantern-grants]
  reviewed_on: '@today-33'
  owner: Benefits advice team
dyslexia-reading-writing-and-maths:
  services: [sen-support-team, educational-psychology-service]
  reviewed_on: '@today-25'
  owner: SEND team
ehc-plans-and-annual-reviews:
  services: [straight-answers-free-independent-advice-about-send, wrenvoice-someone-to-speak-up-with-you, roundwindow-mediation]
  reviewed_on: '@today-55'
  owner: SEND team
eligibility-criteria:
  services: []
  reviewed_on: '@today-20'
  owner: SEND team
emergency-plans-wills-and-trusts:
  services: [ask-for-a-social-care-assessment-for-your-child-or-for-you-as-a-carer, childrens-disability-team]
  reviewed_on: '@today-25'
  owner: Children's disability team
free-independent-advice:
  services: [straight-answers-free-independent-advice-about-send, wrenvoice-someone-to-speak-up-with-you]
  reviewed_on: '@today-14'
  owner: SENDIASS
getting-ready-for-adulthood:
  services: [moving-to-adult-social-care-the-transitions-team, moving-on-mentors-from-school-to-college, job-coaches-find-it-get-it-keep-it, way-to-go-travel-training]
  reviewed_on: '@today-36'
  owner: SEND team
help-at-nursery-and-portage:
  services: [first-steps-portage-play-visits-at-home, wrenfold-family-hubs, speech-and-language-therapy-for-children, finding-words-stay-and-play]
  reviewed_on: '@today-45'
  owner: Early years team
home-education:
  services: [straight-answers-free-independent-advice-about-send, education-otherwise-team-eotas, lanternroom-online-tutors]
  reviewed_on: '@today-10'
  owner: Inclusion team
how-schools-are-funded:
  services: []
  reviewed_on: '@today-20'
  owner: SEND team
how-to-complain:
  services: [complaints-about-send-services, straight-answers-free-independent-advice-about-send, wrenvoice-someone-to-speak-up-with-you]
  reviewed_on: '@today-70'
  owner: Customer relations team
if-the-council-says-no:
  services: [straight-answers-free-independent-advice-about-send, roundwindow-mediation]
  reviewed_on: '@today-25'
  owner: SEND team
keeping-your-child-safe:
  services: [ask-for-a-social-care-assessment-for-your-child-or-for-you-as-a-carer, childrens-disability-team, direct-payments-pay-for-care-your-way, early-help-at-family-hubs]
  reviewed_on: '@today-20'
  owner: SEND team
kinship-care:
  services: [straight-answers-free-independent-advice-about-send, early-help-at-family-hubs]
  reviewed_on: '@today-30'
  owner: Children's disability team
late-or-undelivered-ehc-plan:
  services: [complaints-about-send-services, straight-answers-free-independent-advice-about-send, wrenvoice-someone-to-speak-up-with-you]
  reviewed_on: '@today-20'
  owner: SEND team
loneliness-and-making-friends:
  services: [alongside-befriending, the-tangerine-door-youth-club, brick-building-club, the-late-club-nights-out-for-16-to-25s]
  reviewed_on: '@today-20'
  owner: Inclusion team
mental-capacity-and-deputyship:
  services: [moving-to-adult-social-care-the-transitions-team, ribbonhouse-your-own-flat-with-support, wrenvoice-someone-to-speak-up-with-you]
  reviewed_on: '@today-20'
  owner: SEND team
moving-area-with-an-ehc-plan:
  services: [straight-answers-free-independent-advice-about-send]
  reviewed_on: '@today-25'
  owner: SEND team
moving-to-secondary-school:
  services: [straight-answers-free-independent-advice-about-send, help-with-travel-to-school]
  reviewed_on: '@today-30'
  owner: SEND team
ordinarily-available-provision:
  services: []
  reviewed_on: '@today-20'
  owner: SEND team
parent-carer-forum:
  services: [six-bridges-parent-carer-forum, dads-down-the-shed, the-chai-circle-mothers-in-foleshill, kawa-i-rozmowa-polish-speaking-parents]
  reviewed_on: '@today-24'
  owner: Parent carer forum
pip-at-16:
  services: [help-filling-in-dla-and-pip-forms, wrenvoice-someone-to-speak-up-with-you]
  reviewed_on: '@today-28'
  owner: Benefits advice team
puberty-periods-and-relationships:
  services: [school-nurses]
  reviewed_on: '@today-25'
  owner: Health partnership team
restraint-and-seclusion:
  services: [straight-answers-free-independent-advice-about-send, wrenvoice-someone-to-speak-up-with-you]
  reviewed_on: '@today-20'
  owner: SEND team
running-off-and-safety:
  services: [steady-rail-locks-gates-and-safe-bedrooms, childrens-occupational-therapy]
  reviewed_on: '@today-25'
  owner: Children's disability team
sen-support-and-the-senco:
  services: [straight-answers-free-independent-advice-about-send, sen-support-team, educational-psychology-service]
  reviewed_on: '@today-30'
  owner: Inclusion team
send-reform:
  services: [straight-answers-free-independent-advice-about-send, six-bridges-parent-carer-forum]
  reviewed_on: '@today-20'
  owner: SEND team
short-breaks:
  statutory: [LO47]
  services: [ask-for-a-social-care-assessment-for-your-child-or-for-you-as-a-carer, larksome-saturdays, thistledown-house-overnight-stays, direct-payments-help-to-choose-and-pay-your-own-helper]
  reviewed_on: '@today-22'
  owner: Short breaks team
sleep-and-eating:
  services: [soft-lamp-sleep-service, mealtimes-clinic-eating-drinking-and-swallowing, school-nurses]
  reviewed_on: '@today-48'
  owner: Health partnership team
social-care-and-direct-payments:
  services: [ask-for-a-social-care-assessment-for-your-child-or-for-you-as-a-carer, childrens-disability-team, direct-payments-pay-for-care-your-way, early-help-at-family-hubs]
  reviewed_on: '@today-50'
  owner: Children's disability team
speech-and-language:
  services: [speech-and-language-therapy-for-children, finding-words-stay-and-play]
  reviewed_on: '@today-27'
  owner: Health partnership team
staff-training-and-expertise:
  services: []
  reviewed_on: '@today-20'
  owner: SEND team
starting-primary-school:
  services: [straight-answers-free-independent-advice-about-send]
  reviewed_on: '@today-25'
  owner: SEND team
support-at-college-and-university:
  services: [moving-to-adult-social-care-the-transitions-team, moving-on-mentors-from-school-to-college, job-coaches-find-it-get-it-keep-it, way-to-go-travel-training]
  reviewed_on: '@today-20'
  owner: SEND team
supported-internships-and-work:
  services: [a-year-in-work-supported-internship, job-coaches-find-it-get-it-keep-it, travel-buddies-learn-the-way-to-college-or-work]
  reviewed_on: '@today-52'
  owner: SEND team
suspension-exclusion-and-part-time-timetables:
  services: [straight-answers-free-independent-advice-about-send, wrenvoice-someone-to-speak-up-with-you, saltmeadow-extended-learning-centre]
  reviewed_on: '@today-20'
  owner: Inclusion team
toileting-and-changing-places:
  services: [childrens-bladder-and-bowel-nurses, school-nurses, copperbeech-park-playground-and-changing-places-toilet]
  reviewed_on: '@today-75'
  owner: Health partnership team
too-anxious-for-school:
  services: [back-through-the-gate-help-when-school-feels-impossible, mental-health-support-team-in-schools, straight-answers-free-independent-advice-about-send, foxglove-hospital-and-home-teaching]
  reviewed_on: '@today-15'
  owner: Inclusion team
travel-to-school-and-college:
  services: [help-with-travel-to-school, travel-to-college-or-training-16-to-25, way-to-go-travel-training]
  reviewed_on: '@today-42'
  owner: Travel team
universal-credit-and-child-benefit-16-to-19:
  services: [help-filling-in-dla-and-pip-forms, wrenvoice-someone-to-speak-up-with-you]
  reviewed_on: '@today-20'
  owner: SEND team
waiting-for-or-after-a-diagnosis:
  services: [waiting-well-help-while-you-wait-for-an-assessment, first-six-months-after-an-autism-or-adhd-diagnosis, second-page-a-course-for-parents-after-an-autism-diagnosis]
  reviewed_on: '@today-38'
  owner: Health partnership team
wheelchairs-equipment-and-adaptations:
  services: [spoke-wheelchair-service, childrens-occupational-therapy, home-adaptations-and-the-disabled-facilities-grant, the-borrow-barn-try-it-before-you-buy-it]
  reviewed_on: '@today-44'
  owner: Occupational therapy team
who-decides-the-send-strategy:
  services: [six-bridges-parent-carer-forum]
  reviewed_on: '@today-8'
  owner: SEND partnership team
without-the-internet:
  services: [wrenfold-family-hubs, straight-answers-free-independent-advice-about-send]
  reviewed_on: '@today-32'
  owner: Local Offer team
working-while-caring:
  services: [ask-for-a-social-care-assessment-for-your-child-or-for-you-as-a-carer]
  reviewed_on: '@today-25'
  owner: Benefits advice team
young-carers-and-siblings:
  services: [breathing-room-for-young-carers, sibling-space]
  reviewed_on: '@today-66'
  owner: Young carers team
