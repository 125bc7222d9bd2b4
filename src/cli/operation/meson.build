cli_sources += files(
  'running_copies.c',
  'version.c',
)
