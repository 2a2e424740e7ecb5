# Each prompt in a starter page is one question on the form for local details, unless it is listed here.
# A question's wording identifies its saved answer. If it is reworded, the answer stays in the page as ordinary text.

# These ask for a check, so there is no answer to publish.
"Ask a clinician to approve the first aid on this page.": []
"Check GOV.UK for the response to the consultation and the progress of the Education for All Bill. Update this guide and the date above.": []

# These overlap, so they share questions.
"Say how to reach health visitors and the sensory support service.":
  - &health_visitors "Say how to reach health visitors."
  - "Say how to reach the sensory support service."
"Say how to reach health visitors, school nurses and the eating disorder team, and name any local sleep service.":
  - *health_visitors
  - &school_nurses "Say how to reach school nurses."
  - "Say how to reach the eating disorder team, and name any local sleep service."
"Say how to reach school nurses and sexual health services.":
  - *school_nurses
  - "Say how to reach sexual health services."
"Name any local service that helps families fill in the DLA form.":
  - &benefits "Name any local service that offers free benefit checks, or help with the DLA and PIP forms."
"Name any local service that helps young people with the PIP form.":
  - *benefits
"Name any local welfare rights service that can compare a family's income before and after a young person claims.":
  - *benefits
"Link to your Crisis and Resilience Fund application, and name any local service that offers free benefit checks.":
  - "Link to your Crisis and Resilience Fund application."
  - *benefits
