"""Import schools from Get Information About Schools (GIAS). Start with `actions.plan_school_import`."""
