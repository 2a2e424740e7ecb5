"""Admin views. A group grants access to them; what a person may do comes from the actions' validation functions, whose
errors are shown before the button is pressed."""
