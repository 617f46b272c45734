chamber_folder(chamber_runner LINKS chamber_words chamber_chaos chamber_registry chamber_check chamber_disk
               chamber_wire)
