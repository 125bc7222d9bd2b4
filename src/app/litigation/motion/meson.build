app_sources += files(
  'motion_kind.c',
)
subdir('kinds')
