# Every prompt in the starter pages. Most are one question on the form for local details, given here with the label
# that families see above its answer.
# A question's wording identifies its saved answer. If it is reworded, the answer stays in the page as ordinary text.

"Link to your adoption agency, virtual school and local offer for care leavers.": Adoption, fostering and leaving care
"Say at what age transition assessments usually start, and how to apply for housing or supported living.": Adult social care and housing
"Name your pupil referral units and your teaching service for children who are ill. Add their local names to the search words.": Alternative provision
"Give the local name of CAMHS, and say whether families can refer themselves. Add that name to the search words for this guide.": Mental health services
"If you have an online request form, link to it as another way to ask.": Asking online
"Link to your code of conduct for penalty notices, and say how a parent asks for one to be withdrawn.": The council’s rules on fines
"Say who can refer a child for an autism or ADHD assessment in your area, and link to current waiting times.": Referrals and waiting times
"Say how parents book a course, and whether local occupational therapists see children for sensory needs.": Courses and occupational therapy
"Name local bereavement services for children and parents.": Bereavement services
"Link to the local hospital passport. Say how to reach learning disability nurses and the community dental service.": Help with hospital and dentist visits
"Give your fee, your usual waiting time and the way to apply without the internet.": Cost, waiting time and how to apply
"Say what resource bases are called in your area, and how and when families with a plan tell you their choice of school.": Resource bases and choosing a school
"Say how to reach the children's continuing care team, community children's nurses and the nearest children's hospice.": Continuing care, nurses and hospices
"Say whether you offer the Max Card or a local leisure or carer's card, and how to apply.": Discount cards
"Link to the council's accessibility strategy for schools.": Accessibility strategy for schools
"Give your out-of-hours social care number, and link to any carer's emergency card scheme.": Help in an emergency
"Ask your SENDIASS how soon it replies and whether it comes to meetings, and say so here.": What to expect from SENDIASS
"Link to your preparing for adulthood pathway, if you have one.": Preparing for adulthood pathway
"Say whether you offer Portage, who can have it and whether parents can refer their own child.": Portage
"Link to your home education policy. Check whether the register and the new consent rules have started.": Home education policy
"Give the stages and reply times in your complaints policy, and link to the integrated care board's complaints page.": Complaining to the council or the NHS
"If your police force has a form that families can fill in before a child goes missing, link to it.": Police form in case your child goes missing
"Link to your kinship local offer, and say how to tell the council about private fostering.": Kinship care and private fostering
"Link to local youth clubs or befriending schemes that welcome disabled young people.": Youth clubs and befriending
"Name your independent advocacy service, and say how to ask for an advocate.": Advocacy
"Ask your forum to check this page, and to add how to join and when it meets.": Joining the forum
"Say how a parent can reach your local authority designated officer (LADO).": Reporting a concern about staff
"Say how to get a home safety assessment and a fire service visit.": Home safety visits
"Link to your description of the help that every local school should give, often called ordinarily available provision.": Help that every school should give
"Say how schools in your area use Experts at Hand.": Experts at Hand
"Say where families can find your Best Start Family Hubs.": Best Start Family Hubs
"Say which short breaks families can book without an assessment, how to book and what they cost.": Short breaks without an assessment
"Link to your eligibility criteria, and say who helps families to manage a direct payment.": Who can get help, and direct payments
"Say whether parents can refer to speech and language therapy themselves, and how.": Getting speech and language therapy
"Link to your primary admissions form and your policy on summer-born children.": Applying for a primary school
"Link to the learning support pages of the colleges that local young people attend.": Support at local colleges
"Name the colleges and employers that run supported internships, and say whether any take young people without an EHC plan.": Supported internships
"Say how to reach the continence service, from what age it supplies pads, and where to get a RADAR key locally.": Continence service and RADAR keys
"Name any local service for children who are too anxious for school, and say how families reach it.": Help with school anxiety
"Link to your application form and your transport policies. Give the closing date for September and any charge from age 16.": Applying for travel help
"Name any local courses or groups for families who are waiting or have just had a diagnosis.": Courses and groups
"Say who supplies and repairs equipment and wheelchairs locally, and which council takes grant applications.": Equipment, wheelchairs and grants
"Name your SEND partnership board and the body that approves the strategy. Link to the strategy, and say how the public can ask a question at a meeting.": Boards and public questions
"The council must publish its arrangements for people without the internet. Add your postal address, where families can get a printed copy, the formats and interpreters you offer, and how long they take.": Printed copies and other formats
"Say who does young carers' assessments in your area, and name any sibling groups.": Young carers and sibling groups
"Say how families can ask for an interpreter. Translate this page into the languages most used in your area.": Interpreters
"Say what you have agreed that schools will pay for from their own budgets.": What schools pay for
"Say how a nursery, school or college asks for top-up funding, who decides, and any bands that you use.": Top-up funding
"Summarise the support that families can expect in local nurseries, schools and colleges, and name the council teams that visit them.": Support that you can expect
"Say what SEND training you offer to staff in nurseries, schools and colleges, and how they get advice from specialists.": Training and advice for staff
"List the council and NHS services that have eligibility criteria, such as social care, short breaks, transport and therapies. Give or link to the criteria for each.": Criteria for each service

# These ask for a check, so there is no answer to publish.
"Ask a clinician to approve the first aid on this page.": []
"Check GOV.UK for the response to the consultation and the progress of the Education for All Bill. Update this guide and the date above.": []

# These questions are parts of the prompts that follow.
&health_visitors "Say how to reach health visitors.": Health visitors
&sensory "Say how to reach the sensory support service.": Sensory support service
&school_nurses "Say how to reach school nurses.": School nurses
&eating "Say how to reach the eating disorder team, and name any local sleep service.": Sleep and eating disorder services
&sexual_health "Say how to reach sexual health services.": Sexual health services
&benefits "Name any local service that offers free benefit checks, or help with the DLA and PIP forms.": Help with benefits
&crisis_fund "Link to your Crisis and Resilience Fund application.": Crisis and Resilience Fund

# These overlap, so they share questions.
"Say how to reach health visitors and the sensory support service.": [*health_visitors, *sensory]
"Say how to reach health visitors, school nurses and the eating disorder team, and name any local sleep service.":
  [*health_visitors, *school_nurses, *eating]
"Say how to reach school nurses and sexual health services.": [*school_nurses, *sexual_health]
"Name any local service that helps families fill in the DLA form.": [*benefits]
"Name any local service that helps young people with the PIP form.": [*benefits]
"Name any local welfare rights service that can compare a family's income before and after a young person claims.": [*benefits]
"Link to your Crisis and Resilience Fund application, and name any local service that offers free benefit checks.":
  [*crisis_fund, *benefits]
