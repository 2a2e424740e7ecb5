# The demo's draft strategy, as StreamField data. It is invented and model-written.
summary: The draft of a new strategy for children and young people with SEND, written with families. Not in force.
body:
  - type: heading
    value: Why a new strategy
  - type: paragraph
    value: >-
      <p>More children need help than five years ago, and their needs are more complex. The last full strategy was for
      2019 to 2022. This draft builds on the needs assessment of 2024, on the self-evaluation, and on what children,
      young people and families said in the workshop of 11 March 2025 and after it.</p>
  - type: heading
    value: What families told us
  - type: paragraph
    value: >-
      <ul><li>Tell us early, and in words we understand.</li><li>Do not make us say the same thing five
      times.</li><li>Help before a diagnosis, not only after.</li><li>There is too little to do after 16.</li></ul>
  - type: heading
    value: What we want to change
  - type: priorities
    value:
      - title: Help before children start school
        text: Needs are seen and met before school, and families know who to ask.
      - title: Staff who understand your child
        text: Everyone who works with children knows the basics, and who to ask for more.
      - title: Local schools that include everyone
        text: Schools adapt first. A child moves only when that is best for the child.
      - title: Specialist places close to home
        text: Special school places in the city, paid for in a way that lasts.
      - title: More places to go and things to do
        text: Clubs, pools, cinemas and parks where everyone can take part.
      - title: A good start to adult life
        text: 'Work, friends, a home and health: planned from Year 9 on.'
  - type: heading
    value: Money
  - type: paragraph
    value: >-
      <p>The strategy is to be carried out within the money that the council, the NHS and schools agree for it. Each
      year’s action plan says what it costs.</p>
  - type: heading
    value: Health inequalities
  - type: paragraph
    value: >-
      <p>The strategy aims to have a direct and good effect on the lives of all children and young people with
      additional needs.</p>
