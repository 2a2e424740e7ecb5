# The demo's strategy in force, as StreamField data. It is invented and model-written.
summary: >-
  We want your child to get help early, learn close to home and have a good adult life. You should not need a diagnosis
  to get support, or have to tell your story twice. This strategy is invented for the demonstration.
body:
  - type: heading
    value: Foreword
  - type: foreword
    value:
      name: Priya Dunmore
      role: Chair of the Partnership Board (invented)
      text: >-
        <p>Last winter we sat down with parents, carers and young people in six family hubs, and asked what one thing we
        should change. Nobody asked for a new policy. They asked for someone to ring back, for a school that was glad to
        see their child, and for somewhere to go on a Saturday.</p>
        <p>This strategy is our answer. It is short, because we want you to read it and hold us to it. It has six
        priorities, and each has a date by which you should notice a difference.</p>
        <p>We will not get everything right. When we fall behind, we will say so on this website before you have to ask.
        Thank you to everyone who gave up an evening to help us write it.</p>
  - type: heading
    value: What this means for your family
  - type: paragraph
    value: >-
      <p>If your child has special educational needs or a disability (SEND), you can expect us to:</p>
      <ul><li>offer help when your child needs it, with or without a diagnosis</li>
      <li>tell you how long you will wait, and what support you can get meanwhile</li>
      <li>look for the right school place as close to home as we can</li>
      <li>ask you and your child before we change a service</li></ul>
  - type: heading
    value: About this strategy
  - type: paragraph
    value: >-
      <p>This strategy is for children and young people from birth to 25. “We” means the council, the NHS, schools
      and voluntary groups. It applies while we write a longer-term strategy with families. It does not change your legal rights.</p>
      <p>The text and its figures are invented for the demonstration. It is not the policy of any council.</p>
      <h3>How we wrote it</h3>
      <p>We started with our needs assessment, which counts who needs what, and our self-evaluation, which says how well
      we are doing. The parent carer forum then ran the meetings in family hubs. Young people held their own session at
      a youth club, with no parents or teachers in the room.</p>
      <p>We did not hear from enough fathers, or from families who speak little English. We will go to them first when
      we write the next strategy.</p>
  - type: heading
    value: What needs to get better
  - type: key_figures
    value:
      - figure: 1 in 5
        text: pupils need some extra support at school
      - figure: 7 months
        text: is the usual wait for speech and language therapy
      - figure: '214'
        text: pupils travel to a special school outside the city
  - type: paragraph
    value: >-
      <p>Families tell us that staff are kind, but that help comes too late. Young children wait about seven months for
      speech and language therapy. Too many education, health and care (EHC) plans are late.</p>
      <p>More than 200 pupils travel to a special school outside the city. Long journeys make it hard to join a club
      or see friends. Young people say that there is too little to do, and too few ways into work.</p>
      <p>Help also depends too much on where you live and who you know. Two schools a mile apart can offer very different
      support. Parents who are confident on the phone get answers sooner than those who are not.</p>
  - type: quote
    value:
      text: <p>Everyone we met was lovely. I just wish we had met them two years earlier.</p>
      attribution: A parent (an invented quotation)
  - type: heading
    value: Our priorities
  - type: priorities
    value:
      - title: Help before children start school
        text: Shorter waits for therapy, and someone to ask as soon as you are worried.
      - title: Staff who understand your child
        text: Trained staff in every nursery and school, with specialists to advise them.
      - title: Local schools that include everyone
        text: The same basic support in every school, and more specialist bases.
      - title: Specialist places close to home
        text: More places in the city, so that fewer children have a long journey.
      - title: More places to go and things to do
        text: Weekend and holiday clubs that young people have helped to choose.
      - title: A good start to adult life
        text: Help with work, travel, health and housing, planned from age 14.
  - type: heading
    value: Before your child starts school
  - type: paragraph
    value: >-
      <p>Every family hub will run a weekly play session, where you can talk to someone without a referral. Your health
      visitor and nursery will review your two-year-old’s progress together, so you only explain things once.</p>
      <p>We will recruit more speech and language therapists, and bring the wait down to 18 weeks. Each child with SEND
      will have a plan for starting school, agreed with you a term ahead.</p>
      <p>Nurseries and childminders will be able to ring an advice line and get a visit within four weeks. If they need
      money for equipment or an extra pair of hands, there will be one short form and a quick answer.</p>
  - type: heading
    value: While you wait
  - type: paragraph
    value: >-
      <p>We cannot end every wait during this strategy, but we can make waiting less lonely. When your child is referred,
      we will write to say how long the wait is likely to be. We will write again if that changes.</p>
      <p>You will be offered something useful in the meantime, such as a workshop on sleep, eating or behaviour, or a
      call from another parent who has been through it. Saying yes will never move your child down the list.</p>
      <p>We will check every draft EHC plan with you before it is issued. Each family will have one named officer, with
      a phone number that is answered. If that person leaves, we will tell you who has taken over.</p>
  - type: heading
    value: At school
  - type: paragraph
    value: >-
      <h3>Staff who know what to do</h3>
      <p>One guide will set out the support that every mainstream school should offer. We will train staff to support
      autistic pupils, and any school will be able to ask a special school teacher for advice. A pupil who is too anxious to
      attend will have a named worker.</p>
      <p>Training will be open to everyone who meets your child, including lunchtime staff, office staff and the people
      who travel with them on the bus. Parent carers and autistic adults will help to lead it, and will be paid.</p>
      <h3>A place near home</h3>
      <p>We will add 120 places in specialist bases in mainstream schools, and 60 in a special school. If your child is
      settled at a school outside the city, we will ask whether you want a nearer place. You can say no.</p>
      <p>A specialist base is a small class with its own teacher, inside a mainstream school. Pupils join the rest of
      the school for as much of the day as suits them. We will open the first bases in the parts of the city that have
      none.</p>
      <h3>When school is not working</h3>
      <p>Some pupils learn away from school for a time, for example because of illness or exclusion. This is called
      alternative provision. We will visit every provider each year to check its quality. Every pupil who goes there
      will have a plan that says what it is for, and when we will talk with them about going back.</p>
  - type: heading
    value: At weekends and in the holidays
  - type: paragraph
    value: >-
      <p>We will double the number of inclusive clubs, from about 40 to 80. Every library and leisure centre will have a
      weekly quiet session. Families will choose the sites for five more Changing Places toilets, which have a hoist and
      an adult-sized changing bench.</p>
      <p>Many clubs want to include disabled children, but worry about getting it wrong. We will offer them free training
      and small grants. Young people will visit each club that gets a grant, and tell us whether they felt welcome.</p>
      <p>Short breaks give children time with friends, and give families a rest. We will make it simpler to ask for one,
      and offer more of them in August, when families tell us that they need them most.</p>
  - type: quote
    value:
      text: <p>I don’t want a special trip once a year. I want to go where my brother goes.</p>
      attribution: A young person, aged 13 (an invented quotation)
  - type: heading
    value: Becoming an adult
  - type: paragraph
    value: >-
      <p>We will offer 80 supported internships a year. These are work placements with a job coach. We will teach 100 young
      people to travel on their own, and publish an easy read guide to housing. From age 14, a named health worker
      will plan the move to adult health services.</p>
      <p>Planning will start with what the young person wants: where they would like to live, who they want to see and
      what they would enjoy doing all day. The council and the hospital will each offer internships, so that we are not
      asking other employers to do what we will not do ourselves.</p>
      <p>Some young people will always need a lot of support. We will agree their adult care six months before they turn
      18, so that nothing stops on their birthday.</p>
  - type: heading
    value: A fair chance for every child
  - type: paragraph
    value: >-
      <p>Children in the poorest parts of the city are more likely to have SEND, and wait longer before anyone notices.
      New sessions and clubs will open in those places first. We will offer an interpreter for every meeting where a
      family wants one, and will not ask a child to translate.</p>
      <p>Children in care, young carers and children who are taught at home are easy to miss. Each year we will check
      whether they get help as quickly as others, and publish what we find.</p>
  - type: heading
    value: Money and risks
  - type: paragraph
    value: >-
      <p>We already spend more on specialist support than our budget allows. Local places usually cost less than distant
      ones, but they take time to build. Therapists and educational psychologists are hard to recruit. If we have to
      delay or drop something, we will say so and explain why.</p>
  - type: heading
    value: How you can check our progress
  - type: paragraph
    value: >-
      <p>Each year’s action plan lists what we will do, who is responsible and when it is due. We publish
      what is finished and what is behind, under “Our plan” on this website. Parent carers and young people sit on the
      board that checks it.</p>
      <p>These are three of the changes that you should see by the end of this strategy.</p>
  - type: key_figures
    value:
      - figure: 18 weeks
        text: at most, to wait for speech and language therapy
      - figure: '180'
        text: more specialist places in the city
      - figure: '80'
        text: inclusive clubs, twice as many as now
  - type: paragraph
    value: >-
      <p>Numbers do not tell us how it feels. Each spring we will also ask families and young people whether life has got
      any easier. You can tell us at any time, under “Have your say” on this website.</p>
