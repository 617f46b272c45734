chamber_folder(chamber_history HOT LINKS chamber_document ZLIB::ZLIB)
