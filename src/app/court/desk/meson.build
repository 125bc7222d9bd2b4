app_sources += files(
  'case_next.c',
  'contest.c',
  'contest_evidence.c',
  'desk_act.c',
  'desk_trail.c',
  'docket_by_hand.c',
  'docket_form.c',
  'findings.c',
  'listed_suit.c',
  'listed_work.c',
  'shown_requests.c',
)
