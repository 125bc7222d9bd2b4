app_sources += files(
  'statement_of_defence.c',
  'defence_pdf.c',
  'defence_questionnaire.c',
  'questionnaire_to_defence.c',
  'filed_complaint_rendering.c',
  'defendant_details_in_complaint.c',
)
