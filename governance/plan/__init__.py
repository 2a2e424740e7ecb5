"""The action plan: priorities, actions, milestones, measures and progress updates for each academic year."""
