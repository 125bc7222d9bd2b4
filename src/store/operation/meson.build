store_sources += files(
  'cluster.c',
  'work_count.c',
)
