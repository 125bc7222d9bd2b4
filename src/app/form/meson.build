app_sources += files('input_form.c', 'interest_period_form.c', 'operative_part_form.c',
  'operative_part_form_read.c', 'paper_form.c', 'paper_form_doubts.c', 'paper_form_fields.c',
  'paper_form_json.c', 'paper_form_needs.c')
app_sources += files('fee_fields.c', 'paper_form_summary.c', 'paper_reasons.c')
