landing:
  title: For young people
  slug: young-people
  illustration: headphones
  summary: It is your life. Find out what you can do and who can help.
  body: |
    ## If you need to talk now

    If you are under 19, call Childline free on 0800 1111. At any age, you can text SHOUT to 85258. If you are in danger, call 999.
pages:
  - title: Work
    slug: work
    illustration: work
    summary: Find a job you like, and get help to do it.
    topic: preparing-for-adulthood-and-work
    search_words: job
    sections:
      - heading: Talk about what you want to do
        picture: talking
        text: Think about what you enjoy and what you are good at. Then ask to see the careers adviser at your school or college.
      - heading: Learn in a real job
        picture: work
        text: On a **supported internship**, a job coach helps you learn at work. You need to be 16 to 24 and have an education, health and care (EHC) plan.
      - heading: Get help to travel to work
        picture: bus
        text: A travel trainer can practise the journey with you. If you cannot use buses or trains, [Access to Work](https://www.gov.uk/access-to-work) may pay for a taxi.
  - title: College
    slug: college
    illustration: college
    summary: Choose a course, and get help to learn.
    search_words: college
    sections:
      - heading: Visit before you choose
        picture: school
        text: Start looking in Year 10. Go to an open day, or ask to visit at a quiet time. There are courses at every level.
      - heading: Ask for help to learn
        picture: book
        text: Tell the college what you find hard. You might get a support worker, a quiet space or extra time in exams.
      - heading: Plan your journey
        picture: bus
        text: Help with travel changes when you are 16. Ask the council what you can get in the spring before your course starts.
  - title: Friends
    slug: friends
    illustration: friends
    summary: Meet people, go out and have fun.
    topic: things-to-do
    sections:
      - heading: Start with what you love
        picture: headphones
        text: It is easier to make friends when you like the same things. Try a club for music, gaming or sport.
      - heading: Take someone with you
        picture: friends
        text: Lots of people feel nervous the first time. Ask if you can bring someone you know, or just watch.
      - heading: Tell someone if it feels wrong
        picture: talking
        text: A real friend does not hurt you, take your money or push you to send photos. If this happens, it is not your fault. Tell an adult you trust.
  - title: Money
    slug: money
    illustration: money
    summary: Find out what you can get, and keep it safe.
    topic: money-and-benefits
    search_words: PIP
    sections:
      - heading: Get help with the forms
        picture: plan
        text: From 16, you may get [Personal Independence Payment (PIP)](https://www.gov.uk/pip) if your disability makes daily life harder. Ask someone to fill in the form with you.
      - heading: Ask about money for college
        picture: college
        text: A **bursary** is money for things like books, lunch and travel. You do not pay it back. Ask your college if you can get one.
      - heading: Look after your money
        picture: money
        text: You can have your own bank account. Plan what to spend and what to save. Never tell anyone your PIN.
  - title: Health
    slug: health
    illustration: health
    summary: Look after your body, and talk about how you feel.
    topic: mental-health-and-behaviour
    sections:
      - heading: Talk about how you feel
        picture: feelings
        text: If you often feel sad or worried, tell your doctor or someone you trust. If you need help now, call 111 and choose the mental health option.
      - heading: Have a health check every year
        picture: health
        text: If you are 14 or over and have a learning disability, you can have a free health check. Ask your doctor.
      - heading: Tell the doctor what you need
        picture: talking
        text: You can ask for more time, easy words or a quiet place to wait. You can go on your own or bring someone.
  - title: Having a say
    slug: having-a-say
    illustration: megaphone
    summary: Make your own choices, and be listened to.
    topic: your-rights-and-disagreements
    search_words: advocacy
    sections:
      - heading: It is your plan
        picture: plan
        text: If you have an education, health and care (EHC) plan, it must say what you want. After Year 11, you make the decisions about it if you are able to.
      - heading: Have someone on your side
        picture: friends
        text: You can bring someone you trust to meetings. You can also ask for an **advocate**. Their job is to help you say what you want.
      - heading: Speak up about what should change
        picture: megaphone
        text: Is something missing or unfair where you live? [Tell us what you think](/local-offer/comments/new/).
