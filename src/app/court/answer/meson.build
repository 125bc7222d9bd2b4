app_sources += files(
  'filed_complaint.c',
)
