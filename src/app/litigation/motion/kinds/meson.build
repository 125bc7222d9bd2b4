app_sources += files(
  'amendment.c',
  'appeal.c',
  'court_file.c',
  'enforcement.c',
  'evidence.c',
  'kept_paper.c',
  'motion_draft.c',
  'preservation.c',
  'withdrawal.c',
)
