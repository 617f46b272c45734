# Built-in scenarios and their broken variants, through the real program.
chamber_folder(chamber_scenario_runs LINKS chamber_cli)
add_dependencies(chamber_scenario_runs_itests chamber)
