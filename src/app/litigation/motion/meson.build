app_sources += files(
  'motion_warnings.c',
  'stored_motion.c',
  'motion_filed_in_person.c',
  'motion_draft.c',
  'motion_filing.c',
  'motion_kind_dispatch.c',
  'motion_package.c',
  'motion_review.c',
  'motion_official_seals.c',
  'motion_state_transition.c',
  'kinds/enforcement_statement.c',
)
subdir('kinds')
