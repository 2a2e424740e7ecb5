"""An edition's route from submission to adoption, with cover reports, workshops, prior approvals and text corrections."""
