# The text of the demo's annual plans, as StreamField data. It is invented and model-written.
summary: What the partnership will do this school year, priority by priority, and how we will measure progress.
body:
  - type: heading
    value: What this plan is
  - type: paragraph
    value: >-
      <p>This plan says what the council, the NHS, schools and voluntary groups will do this school year for children
      and young people with special educational needs or disabilities (SEND), and for those who learn outside a
      mainstream school (alternative provision).</p><p>It keeps the six priorities of 2024/25. Each now says what will
      be different for families by next July.</p>
  - type: heading
    value: How we will check
  - type: paragraph
    value: >-
      <p>The SEND and AP Partnership Board looks at progress every term. The Scrutiny Board looks at it once a year.
      Young people and parent carers sit on the Board.</p>
