- title: Ages 0 to 4
  slug: ages-0-to-4
  min_age: 0
  max_age: 4
  illustration: blocks
  summary: Help for babies and young children, at home and at nursery.
  body: |
    If you are worried about how your child plays, moves or talks, speak to your health visitor or GP. You do not need a diagnosis to get help.

    If your child goes to a nursery or childminder, ask what extra support they can give.
- title: Ages 5 to 10
  slug: ages-5-to-10
  min_age: 5
  max_age: 10
  illustration: backpack
  summary: Help at primary school, and things to do after it.
  body: |
    If your child is finding school hard, ask to meet their teacher and the special educational needs co-ordinator (SENCO). The school can help without a diagnosis.

    Start visiting secondary schools when your child is in Year 5.
- title: Ages 11 to 15
  slug: ages-11-to-15
  min_age: 11
  max_age: 15
  illustration: headphones
  summary: Help with secondary school, friendships and growing up.
  body: |
    Secondary school is a big change. Tell the special educational needs co-ordinator (SENCO) what has worked for your child, and ask early about help in exams.

    From Year 9, each review of an education, health and care (EHC) plan must look ahead to adult life.
- title: Ages 16 to 25
  slug: ages-16-to-25
  min_age: 16
  max_age: 25
  illustration: college
  summary: Help with college, work and moving on to adult life.
  body: |
    Benefits and help with travel change at 16. Most health and care services change at 18, so ask each one about the move a year before.

    An education, health and care (EHC) plan can continue up to 25 if it is still needed for education or training.

    We also have [pages written for young people](/local-offer/young-people/).
