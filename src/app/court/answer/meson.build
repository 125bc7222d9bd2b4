app_sources += files(
  'defence.c',
  'defence_pdf.c',
  'defence_questions.c',
  'defence_replies.c',
  'filed_complaint.c',
  'filed_suit.c',
)
