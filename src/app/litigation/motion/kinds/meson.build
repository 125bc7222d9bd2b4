app_sources += files(
  'amendment.c',
  'appeal.c',
  'changed_contacts.c',
  'court_file.c',
  'enforcement.c',
  'evidence.c',
  'kept_paper.c',
  'motion_writing.c',
  'new_evidence.c',
  'preservation.c',
  'recounted_suit.c',
  'withdrawal.c',
)
