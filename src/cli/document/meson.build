cli_sources += files('ocr_command.c')
cli_deps += recognition
