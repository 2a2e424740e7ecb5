"""An edition's progress along its approval route, from submission to adoption."""
