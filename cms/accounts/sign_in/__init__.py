"""Sign-in: the compulsory second factor, single sign-on, and recovering an account."""
