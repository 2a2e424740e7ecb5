# The demo's strategy in force, as StreamField data. It is invented and model-written.
summary: >-
  We want your child to get help early, learn close to home and have a good adult life. You should not need a diagnosis
  to get support, or have to tell your story twice. This strategy is invented for the demonstration.
body:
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
  - type: heading
    value: What needs to get better
  - type: paragraph
    value: >-
      <p>Families tell us that staff are kind, but that help comes too late. Young children wait about seven months for
      speech and language therapy. Too many education, health and care (EHC) plans are late.</p>
      <p>More than 200 pupils travel to a special school outside the city. Long journeys make it hard to join a club
      or see friends. Young people say that there is too little to do, and too few ways into work.</p>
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
  - type: heading
    value: At school
  - type: paragraph
    value: >-
      <p>One guide will set out the support that every mainstream school should offer. We will train staff to support
      autistic pupils, and any school will be able to ask a special school teacher for advice. A pupil who is too anxious to
      attend will have a named worker.</p>
      <p>We will add 120 places in specialist bases in mainstream schools, and 60 in a special school. If your child is
      settled at a school outside the city, we will ask whether you want a nearer place. You can say no.</p>
      <p>Some pupils learn away from school for a time, for example because of illness or exclusion. This is called
      alternative provision. We will visit every provider each year to check its quality.</p>
  - type: heading
    value: At weekends and in the holidays
  - type: paragraph
    value: >-
      <p>We will double the number of inclusive clubs, from about 40 to 80. Every library and leisure centre will have a
      weekly quiet session. Families will choose the sites for five more Changing Places toilets, which have a hoist and
      an adult-sized changing bench.</p>
  - type: heading
    value: Becoming an adult
  - type: paragraph
    value: >-
      <p>We will offer 80 supported internships a year. These are work placements with a job coach. We will teach 100 young
      people to travel on their own, and publish an easy read guide to housing. From age 14, a named health worker
      will plan the move to adult health services.</p>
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
