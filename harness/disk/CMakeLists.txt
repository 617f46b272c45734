chamber_folder(chamber_disk HOT LINKS chamber_base chamber_process PkgConfig::FUSE)
