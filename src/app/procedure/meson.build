app_sources += files(
  'compliance_case_test_vector.c',
  'complaint_channels.c',
  'compliance_case_action.c',
  'compliance_form_input.c',
  'compliance_event_decoding.c',
  'complaint_and_incident_statistics.c',
  'compliance_case.c',
  'compliance_case_forms.c',
  'compliance_case_text.c',
  'compliance_case_monitoring.c',
)
