app_sources += files(
  'party_act.c',
  'party_actor.c',
  'party_agent.c',
  'party_case.c',
  'party_draft.c',
  'party_entry.c',
  'party_event.c',
  'party_file.c',
  'party_forward.c',
  'party_paper.c',
  'party_work.c',
  'served_papers.c',
)
