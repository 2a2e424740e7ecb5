"""Standard Local Offer questions for providers.

OUTPOST_QUESTIONS come from Outpost, Buckinghamshire's open Local Offer. SCHOOL_QUESTIONS are the older set that
schools and settings across England still answer. Schools must also publish a SEN information report (Children and
Families Act 2014, section 69).
"""

SEN_REPORT_QUESTION = "Where can families read your SEN information report?"

OUTPOST_QUESTIONS = (
    "What outcomes does your setting, service or activity aim to achieve for children and young people with SEND and their families?",
    "What recent SEND-specific training has been completed by your staff and/or volunteers?",
    "How do you involve parents and how can I get involved?",
    "How will you share information with me about my child’s progress? What is additional for children with SEND?",
    "How accessible is the environment (indoors and outdoors)?",
    "How can children and young people with SEND and their families start to use your service or activity?",
    "What future plans do you have for developing your SEND provision?",
)
SCHOOL_QUESTIONS = (
    "How do you know if a child needs extra help, and what should I do if I think my child may have special educational needs?",
    "How will you support my child?",
    "How will the curriculum be matched to my child’s needs?",
    "How will I know how my child is doing, and how will you help me to support my child’s learning?",
    "What support is there for my child’s wellbeing?",
    "What specialist services and expertise do you have, or can you call on?",
    "What training have the staff had who support children with SEND?",
    "How will my child be included in activities outside the classroom, and on trips?",
    "How accessible is the setting?",
    "How will you prepare my child to join you, to move on, and for the next stage of education and life?",
    "How are your resources allocated and matched to children’s special educational needs?",
    "How is it decided what support my child gets, and how much?",
    "How are parents involved, and how can I be involved?",
    "Whom can I contact to find out more?",
)
