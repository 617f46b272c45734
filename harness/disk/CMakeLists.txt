chamber_folder(chamber_disk LINKS chamber_base chamber_process PkgConfig::FUSE)
