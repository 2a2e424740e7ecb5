"""Public consultations on a draft, and the comments that they receive."""
