chamber_folder(chamber_check HOT LINKS chamber_history HEAVY_TESTS)
