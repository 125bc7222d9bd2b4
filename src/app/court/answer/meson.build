app_sources += files(
  'statement_of_defence.c',
  'defence_pdf.c',
  'defence_questionnaire.c',
  'questionnaire_to_defence.c',
  'filed_complaint_rendering.c',
)
