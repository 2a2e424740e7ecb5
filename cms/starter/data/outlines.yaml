# These guides say little until the council answers their prompts. Until then they cover no statutory requirement.
- accessibility-strategy
- eligibility-criteria
- how-schools-are-funded
- ordinarily-available-provision
- staff-training-and-expertise
