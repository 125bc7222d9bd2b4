app_sources += files('input_form.c', 'interest_period_form.c', 'operative_part_form.c',
  'operative_part_form_read.c')
