"""Models for workshops, stakeholder engagement and public consultations."""
