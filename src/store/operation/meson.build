store_sources += files(
  'change_count.c',
  'cluster.c',
  'exit_customer.c',
  'procedure_row.c',
  'public_count.c',
  'work_count.c',
  'work_due.c',
)
