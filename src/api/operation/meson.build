api_sources += files(
  'about_and_compliance_pages.c',
  'alarm_control.c',
  'alarms_page.c',
  'emergency_drill_route.c',
  'shutdown_evidence_export.c',
  'monitoring_indicator_text.c',
  'compliance_case_detail_rows.c',
  'compliance_procedure_routes.c',
  'compliance_procedure_view.c',
  'alarm_subject_label.c',
  'backup_route.c',
  'first_steps_page.c',
)
