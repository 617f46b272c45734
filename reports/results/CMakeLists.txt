pkg_check_modules(SQLITE REQUIRED IMPORTED_TARGET sqlite3)
chamber_folder(chamber_results LINKS chamber_reports PkgConfig::PQXX PkgConfig::PQ PkgConfig::SQLITE)
