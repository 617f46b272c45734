chamber_folder(chamber_language LINKS chamber_document chamber_cell chamber_broken chamber_servers
               TEST_LINKS chamber_words HEAVY_TESTS)
