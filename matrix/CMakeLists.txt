chamber_folder(chamber_matrix LINKS chamber_words chamber_run_result chamber_process HEAVY_TESTS)
chamber_data(*.yaml assess/example/* WITHOUT side-by-side)
add_subdirectory(job)
