"""The questions that an import asks the editor, and their suggested answers."""
