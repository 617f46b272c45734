chamber_folder(chamber_process UNIT chamber_system LINKS Boost::headers chamber_base)
