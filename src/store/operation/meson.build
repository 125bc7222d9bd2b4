store_sources += files(
  'work_count.c',
)
