chamber_folder(chamber_document LINKS chamber_base yaml-cpp::yaml-cpp)
