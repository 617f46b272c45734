add_subdirectory(language)
add_subdirectory(words)
add_subdirectory(runner)
chamber_data(*/*.yaml observability/*.json)
